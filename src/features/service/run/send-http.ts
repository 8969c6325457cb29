import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { http, https } from '../../../base/http.ts';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { formatDuration, shortenText } from '../../../base/text/words.ts';

interface HttpRequest {
  method: string;
  headers: Record<string, string>;
  body: Buffer | string;
  answerWithinMs: number;
  signal: AbortSignal;
}

export interface HttpResponse {
  status: number;
  /** Whether the status is 2xx. */
  isOk: boolean;
  /** Empty if it was cut short. */
  body: string;
  location?: string | undefined;
}

/**
 * Sends one request. Unlike `fetch`, it accepts every port and a login in the URL, and follows no redirect.
 */
export async function sendHttp(
  url: string,
  { body, answerWithinMs, signal, ...options }: HttpRequest,
): Promise<HttpResponse> {
  const request = (url.startsWith('https:') ? https : http).request(url, {
    ...options,
    // Node warns if many requests listen to the same signal.
    signal: AbortSignal.any([signal]),
  });
  const giveUp = (): unknown =>
    request.destroy(new Error(`no answer within ${formatDuration(answerWithinMs)}`));
  using _timer = setTimeout(giveUp, answerWithinMs);
  // The connection can also fail after the response has begun.
  request.on('error', () => {}).end(body);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  const status = response.statusCode!;
  return {
    status,
    isOk: status >= 200 && status < 300,
    location: response.headers.location,
    body: await text(response).catch(() => ''),
  };
}

const shownCharacters = 200;

export const describeResponse = ({ status, body }: HttpResponse): string =>
  shortenText(`status ${status} ${maskText(body)}`.replaceAll(/\s+/g, ' ').trim(), shownCharacters);

/** For a host with several addresses, Node's error has only a code. */
export const describeRequestError = (error: unknown): string =>
  (error as Error).message || String((error as NodeJS.ErrnoException).code);
