declare module '*.css';

/** The name of the worker's file, beside that of the page. The build defines it. */
declare const WORKER_FILE: string;
