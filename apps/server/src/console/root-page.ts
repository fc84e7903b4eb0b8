import { type HttpHandler, NOT_FOUND } from '@kontiki/daemon/http';

const PAGE = `<!doctype html>
<html lang="en">
<title>Kontiki</title>
<p>This is the client address of a Kontiki member. It has no page here. Open the <a href="console/">web console</a>.</p>
</html>
`;

/** Handles `/`. Programs get etcd's response, and browsers get its status with a link to the console. */
export const rootPage: HttpHandler = ({ method, headers }) =>
  method === 'GET' && headers.accept?.includes('text/html')
    ? {
        ...NOT_FOUND,
        headers: { ...NOT_FOUND.headers, 'Content-Type': 'text/html; charset=utf-8', Vary: 'Accept' },
        body: PAGE,
      }
    : NOT_FOUND;
