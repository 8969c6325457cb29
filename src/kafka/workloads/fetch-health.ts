import { unescape as decodePercents } from 'node:querystring';

/**
 * Calls the health URL of an application. `fetch` refuses a URL with a login, so the login is sent as a
 * header.
 */
export async function fetchHealth(health: string, signal: AbortSignal): Promise<Response> {
  const url = new URL(health);
  if (url.username === '' && url.password === '') return await fetch(url, { signal });
  // Unlike decodeURIComponent, this accepts a password with a plain %.
  const login = Buffer.from(decodePercents(`${url.username}:${url.password}`)).toString('base64');
  url.username = '';
  url.password = '';
  return await fetch(url, { signal, headers: { authorization: `Basic ${login}` } });
}
