/**
 * Topics have ids since Kafka 2.8. In an upgrade they get one when the controller has
 * `inter.broker.protocol.version` 2.8 or newer, and brokers report none again if a controller with an older
 * value follows.
 */

/** Brokers report zeros for a topic without an id. */
export const hasTopicId = (topicId: string): boolean => /[^0-]/.test(topicId);

/**
 * Whether two ids that were seen under one name can belong to the same topic. If not, it was deleted and
 * created again.
 */
export const isSameTopic = (first: string | undefined, second: string | undefined): boolean =>
  first !== undefined &&
  second !== undefined &&
  (first === second || !hasTopicId(first) || !hasTopicId(second));
