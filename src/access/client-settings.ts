/** The settings of `client.properties` that decide how clients behave: timeouts, retries, acks. */
import { readPropertiesFile } from './properties-file.ts';

/** What belongs to one cluster, to one application, or to Java. */
const ofOthers =
  /^(bootstrap\.servers|metadata\.broker\.list|client\.(id|rack)|group\.(id|instance\.id)|transactional\.id|metric)|^(security|sasl|ssl|schema\.registry|basic\.auth)\.|serializer|\.class(es|name)?$|^(config|auto\.include\.jmx)/;

/**
 * Settings that only producers or only consumers get begin with `producer.` or `consumer.`.
 * @throws UsageError if the file cannot be read, or has no settings
 */
export function readClientSettings(path: string): Record<string, string> {
  const settings = readPropertiesFile(path);
  return Object.fromEntries(
    settings.names
      .filter((name) => !ofOthers.test(name.replace(/^(producer|consumer)\./, '')))
      // librdkafka has both names.
      .map((name) => [name.replace(/request\.required\.acks$/, 'acks'), settings.get(name)!]),
  );
}
