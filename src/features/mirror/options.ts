import { text } from '../../session/options/option.ts';

export const defaultMirrorVersion = '4.3.1';

export const options = {
  mirrorConfig: text(
    '<file>',
    "your mm2.properties, or Strimzi's KafkaMirrorMaker2 resource; its addresses are replaced (default: MirrorMaker's defaults, with offset sync on)",
  ),
  mirrorVersion: text(
    '<version>',
    `Kafka version of MirrorMaker (default: the version in Strimzi's resource, or ${defaultMirrorVersion})`,
  ),
};
