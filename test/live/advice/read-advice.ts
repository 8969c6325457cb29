/** Takes settings from printed advice, so that a test cannot know more than a reader. */
export type Values = Record<string, string>;

const places = { consumer: 'in the consumer', producer: 'in the producer', broker: 'on the brokers' };
export type Role = keyof typeof places;

/** Reads phrases such as "set a=1 and b=2 on the brokers". */
export function readAdvisedSettings(advice: string, role: Role): Values {
  const phrases = advice.matchAll(new RegExp(`[Ss]et (\\S+=\\S+(?: and \\S+=\\S+)*) ${places[role]}`, 'g'));
  const settings = [...phrases].flatMap(([, list]) => list!.split(' and '));
  if (settings.length === 0) throw new Error(`the advice sets nothing ${places[role]}: ${advice}`);
  return Object.fromEntries(settings.map((setting) => setting.split('=')));
}

export interface NightAdvice {
  /** For the key `set` of the project file. */
  ofCluster: string[];
  /** Each with the prefix `producer.` or `consumer.`. */
  ofClients: string[];
}

/**
 * Reads lines such as "For brokers, set: [broker:a=1]" and "For java producers and consumers, set a=1,
 * b=2".
 */
export function readNightAdvice(printed: string): NightAdvice {
  const text = printed.replaceAll(/\s+/g, ' ');
  const ofCluster = [...text.matchAll(/, set: \[(.+?)\]/g)].flatMap(([, list]) => list!.split(', '));
  const ofClients = [...text.matchAll(/For java ([a-z ]+), set ((?:[\w.]+=(?:\d+|true)(?:, )?)+)/g)].flatMap(
    ([, clients, list]) =>
      clients!
        .match(/producer|consumer/g)!
        .flatMap((role) => list!.split(', ').map((each) => `${role}.${each}`)),
  );
  return { ofCluster, ofClients };
}
