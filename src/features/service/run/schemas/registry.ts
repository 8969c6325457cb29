import { EnvironmentError, UsageError } from '../../../../base/errors.ts';
import { waitUntil } from '../../../../base/promises.ts';
import { formatDuration } from '../../../../base/text/words.ts';
import { describeRequestError, describeResponse, type HttpResponse, sendHttp } from '../send-http.ts';
import type { ServiceReach } from '../service-control.ts';
import type { RecordSchema, SchemaFile } from './schema.ts';

export interface Registry {
  url: string;
  reach: ServiceReach;
  /** A registry that others use gets no new versions. */
  mayRegister: boolean;
  /** A registry that stores its schemas in Kafka starts after the cluster. */
  startsWithinMs: number;
  signal: AbortSignal;
}

const answerWithinMs = 10_000;
const headers = { 'content-type': 'application/vnd.schemaregistry.v1+json' };

/**
 * @returns the bytes that precede each value of this topic
 * @throws UsageError if the registry refuses the schema, and EnvironmentError if it does not start
 */
export async function fetchFraming(registry: Registry, schema: RecordSchema, topic: string): Promise<Buffer> {
  const { id } = await findVersion(registry, schema.type, `${topic}-value`, schema);
  const magicAndId = Buffer.alloc(5);
  magicAndId.writeUInt32BE(id, 1);
  return Buffer.concat([magicAndId, schema.messageIndexes]);
}

async function findVersion(
  registry: Registry,
  schemaType: RecordSchema['type'],
  subject: string,
  { text, imports }: SchemaFile,
): Promise<{ id: number; version: number }> {
  const references: object[] = [];
  for (const [name, file] of Object.entries(imports)) {
    const { version } = await findVersion(registry, schemaType, name, file);
    references.push({ name, subject: name, version });
  }
  const path = `/subjects/${encodeURIComponent(subject)}`;
  const body = JSON.stringify({ schema: text, schemaType, ...(references.length > 0 && { references }) });
  let response = await post(registry, path, body);
  if (response.status === 404) {
    if (!registry.mayRegister)
      throw new UsageError(
        `${registry.url} does not have this schema under the subject ${subject}; register it first, because kafka-chaos registers schemas only for its own test clusters`,
      );
    response = await post(registry, `${path}/versions`, body);
    // Only a lookup tells the version.
    if (response.isOk) response = await post(registry, path, body);
  }
  if (response.isOk && /^\s*\{.*"id"\s*:\s*\d/s.test(response.body)) return JSON.parse(response.body);
  const isOtherApi = response.isOk || [404, 405].includes(response.status);
  const advice = isOtherApi
    ? "; use the URL of Confluent's API, which Apicurio has at /apis/ccompat/v7 or v6"
    : '';
  throw new UsageError(
    `${registry.url} did not accept the schema for the subject ${subject}: ${describeResponse(response)}${advice}`,
  );
}

/** Retries until the registry is ready. */
async function post(registry: Registry, path: string, body: string): Promise<HttpResponse> {
  const { url, reach, startsWithinMs: atMostMs, signal } = registry;
  let problem = '';
  const attempt = async (): Promise<HttpResponse | undefined> => {
    try {
      const mapped = await reach.mapUrl(`${url.replace(/\/$/, '')}${path}`);
      const response = await sendHttp(mapped, { method: 'POST', headers, body, signal, answerWithinMs });
      if (response.status < 500) return response;
      problem = describeResponse(response);
    } catch (error) {
      problem = describeRequestError(error);
    }
    return undefined;
  };
  const response = await waitUntil(attempt, { atMostMs, pollMs: 500, signal });
  if (response !== false) return response;
  throw new EnvironmentError(
    `the schema registry ${url} was not ready within ${formatDuration(atMostMs)} (${problem}); check its URL, or raise --patience`,
  );
}
