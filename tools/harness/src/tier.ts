/**
 * Whether this run includes the thorough tier. Define its tests inside an `if`, because `.ci/run` counts a skipped test
 * as a failure.
 */
export const IS_THOROUGH: boolean = process.env['KONTIKI_THOROUGH'] === '1';
