/** The settings of a client's configuration file that decide how clients behave: timeouts, retries, acks. */
import { nameInErrors, UsageError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import { readPropertiesFile } from './properties-file.ts';

/** What belongs to one cluster, to one application, or to Java. */
const ofOthers =
  /^(bootstrap\.servers|metadata\.broker\.list|client\.(id|rack)|group\.(id|instance\.id)|transactional\.id|metric)|^(security|sasl|ssl|schema\.registry|(basic|bearer)\.auth|spring)\.|serializer|password|secret|\.class(es|name)?$|^(config|auto\.include\.jmx)/;

/**
 * Settings that only producers or only consumers get begin with `producer.` or `consumer.`.
 * @param say gets what the user may not expect, such as the Spring profile that is used
 * @throws UsageError if the file cannot be read, has no settings, or has a timeout that is not a number
 */
export function readClientSettings(path: string, say?: Say): Record<string, string> {
  const { names, get } = readPropertiesFile(path, say);
  const read = (name: string) => {
    const value = get(name)!;
    // Most libraries would silently use their default.
    if (name.endsWith('.ms') && Number.isNaN(Number(value)))
      throw new UsageError(`${name} must be a number of milliseconds, without a unit, quotes or a comment`);
    return value;
  };
  return Object.fromEntries(
    names
      .filter((name) => !ofOthers.test(name.replace(/^(producer|consumer)\./, '')))
      // librdkafka has both names.
      .map((name) => [
        name.replace(/request\.required\.acks$/, 'acks'),
        nameInErrors(path, () => read(name)),
      ]),
  );
}
