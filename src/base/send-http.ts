import { once } from 'node:events';
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';

interface HttpRequest {
  method: string;
  headers: Record<string, string>;
  body: Buffer | string;
  signal: AbortSignal;
}

export interface HttpResponse {
  status: number;
  /** Whether the status is 2xx. */
  isOk: boolean;
  /** Empty if it was cut short. */
  body: string;
}

/** Sends one request. Unlike `fetch`, it accepts every port and a login in the URL, and follows no redirect. */
export async function sendHttp(url: string, { body, ...options }: HttpRequest): Promise<HttpResponse> {
  const request = (url.startsWith('https:') ? https : http).request(url, options);
  // The connection can also fail after the response has begun.
  request.on('error', () => {}).end(body);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  const status = response.statusCode!;
  return { status, isOk: status >= 200 && status < 300, body: await text(response).catch(() => '') };
}
