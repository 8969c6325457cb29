/** Reads the output of `aws kafka describe-configuration-revision`. */
import { isUtf8 } from 'node:buffer';
import { nameInErrors, UsageError } from '../../base/errors.ts';
import { isMap, type YamlDocument } from '../../base/text/parse-yaml.ts';
import { type BrokerSettings, readBrokerProperties } from './broker-properties.ts';

const incomplete =
  "an MSK configuration contains neither MSK's own defaults nor your listeners, so the test cluster uses Kafka's defaults for all other settings; to include them, pass the output of kafka-configs.sh --describe --all --entity-type brokers";

/**
 * @returns undefined if the documents have no revision
 * @throws UsageError if its properties are not valid
 */
export function readMskRevision(documents: readonly YamlDocument[]): BrokerSettings | undefined {
  const written = documents
    // The REST API has the second spelling.
    .map(({ data }) => isMap(data) && (data.ServerProperties ?? data.serverProperties))
    .find((value) => typeof value === 'string');
  if (written === undefined) return undefined;
  const { settings, notes = [] } = nameInErrors('ServerProperties', () =>
    readBrokerProperties(decode(written)),
  );
  return { settings, notes: [...notes, incomplete], isPartial: true, isManaged: true };
}

function decode(written: string): string {
  // Scripts that use an SDK save the decoded text. Base64 has no dots.
  if (written.includes('.')) return written;
  const bytes = Buffer.from(written, 'base64');
  if (isUtf8(bytes) && bytes.toString('base64') === written.replaceAll(/\s/g, ''))
    return new TextDecoder().decode(bytes).replaceAll(/\r\n?/g, '\n');
  throw new UsageError(
    'this is not text in Base64; pass the unchanged output of aws kafka describe-configuration-revision',
  );
}
