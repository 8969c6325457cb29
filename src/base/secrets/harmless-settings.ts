/** The settings whose values may be shown. All others are hidden: a password can have any name. */
import { isSecretName } from './names.ts';

const harmlessValues = [
  String.raw`-?\d[\d.]{0,19}(?:e-?\d{1,3})? ?(?:[nmu]?s|m|h|d|[kmg]i?b?)?`,
  'true|false|yes|no|on|off|all|none|auto|default|gzip|snappy|lz4|zstd|earliest|latest|enabled|disabled',
  String.raw`org\.apache\.[\w.$]+`,
  // What reports say about a setting without a value.
  'null|missing|hidden|empty|not set',
];
const harmlessValue = new RegExp(`^(?:${harmlessValues.join('|')})$`, 'i');

const harmlessEndings = [
  // Numbers: an error message has to show what was mistyped.
  'ms|seconds|minutes|hours|bytes|size|threads|factor|partitions|retries|records|enable',
  // Choices.
  'type|policy|version|level|strategy|reset|acks|mode|codec|lookup|roles|guarantee|assignors?|partitioner',
  'protocols?|mechanisms?|algorithm|suites|client.auth|method|debug|whitelist|family|optimization|trigger',
  // Classes and files.
  'class(?:es)?|reporters|providers?|implementation|(?:de)?serializer|serde|dirs?|path|location|file|kinit.cmd',
  // Addresses and names.
  'listeners|protocol.map|voters|servers|zookeeper.connect|broker.list|(?:endpoint|registry).url|ip.overrides|replicas|rack|tags',
  'names?|prefix|(?:client|group|instance|transactional|application).id|super.users|rules|audience|issuer',
  // MirrorMaker's names and filters.
  'clusters|topics?|groups|exclude|separator|plugin.discovery',
];
const harmlessName = new RegExp(`(?:^|[.:_])(?:${harmlessEndings.join('|')})$`, 'i');

/** These configure kafka-chaos itself. Trends store the load as a setting. */
const ownSetting = /^(?:fault|cluster):|^load$/;

/** @param name with or without a role, such as `broker:` */
export function isHarmlessSetting(name: string, value: string): boolean {
  if (value === '' || ownSetting.test(name)) return true;
  if (isSecretName(name)) return /^(?:true|false|missing|hidden)$/.test(value);
  return harmlessName.test(name) || value.split(',').every((item) => harmlessValue.test(item));
}
