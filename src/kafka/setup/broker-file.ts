/** Recognizes the format of the user's broker configuration, and reads it. */

import { UsageError } from '../../base/errors.ts';
import { isTerraform } from '../../base/text/other-formats.ts';
import { isYaml, parseYaml } from '../../base/text/parse-yaml.ts';
import { readBitnamiValues } from './bitnami/read-values.ts';
import { describeCommand, isBrokerDescription, readBrokerDescription } from './broker-description.ts';
import { isBrokerEnvironment, readBrokerEnvironment } from './broker-environment.ts';
import { type BrokerSettings, readBrokerProperties } from './broker-properties.ts';
import { explainSecurity } from './broker-security.ts';
import { readComposeFile } from './compose/read-compose.ts';
import type { Deployment } from './deployment.ts';
import { readMskRevision } from './msk-revision.ts';
import { readStrimziKafka, type StrimziCluster } from './strimzi/kafka.ts';
import { readTerraformFile } from './terraform-file.ts';

export interface BrokerFile extends BrokerSettings {
  /** Only for Strimzi's resources. */
  cluster?: StrimziCluster;
  /** Only for a Compose file, and for the values of Bitnami's chart. */
  deployment?: Deployment;
}

/**
 * @param path the files that a Compose file refers to are beside it
 * @throws UsageError for a template, and for YAML or JSON of an unknown format
 */
export function parseBrokerFile(text: string, path?: string): BrokerFile {
  // The parser of properties reads a key that continues after a Windows line end as two keys.
  const { notes: ofFormat = [], ...file } = readAnyFormat(text.replaceAll(/\r\n?/g, '\n'), path);
  const notes = [...ofFormat, ...explainSecurity(file.settings)];
  return { ...file, ...(notes.length > 0 && { notes }) };
}

function readAnyFormat(text: string, path?: string): BrokerFile {
  if (isTerraform(text)) return readTerraformFile(text);
  if (isBrokerDescription(text)) return readBrokerDescription(text);
  if (!isYaml(text, path))
    return isBrokerEnvironment(text) ? readBrokerEnvironment(text) : readBrokerProperties(text);
  const documents = parseYaml(text, { isYaml11: true, canBeHelmValues: !text.includes('kafka.strimzi.io') });
  const file =
    readStrimziKafka(documents) ??
    readMskRevision(documents) ??
    documents
      .values()
      .map((each) => readBitnamiValues(each) ?? readComposeFile(each, path ?? '.'))
      .find(Boolean);
  if (file !== undefined) return file;
  throw new UsageError(
    `this is YAML or JSON without a Kafka resource of Strimzi, Compose services, values of Bitnami's Kafka chart or a configuration revision of Amazon MSK; pass one of these, a server.properties file, or the output of ${describeCommand}`,
  );
}
