/** Says which changes the patch leaves out, and why. The causes list their values. */
import { joinWithAnd } from '../../base/text/words.ts';
import type { Obstacle, UnpatchedPart } from '../../judge/formats/patch.ts';

const subjects: Record<UnpatchedPart['subject'], string> = {
  acks: 'acks',
  'isolation.level': 'isolation.level',
  timeouts: 'all listed timeouts',
  topics: 'the listed topics',
};

export function explainUnpatched(parts: readonly UnpatchedPart[]): string[] {
  const groups = Map.groupBy(parts, ({ path, obstacle }) => JSON.stringify([path, obstacle]));
  return Array.from(groups.values(), (same) => {
    const { path, obstacle } = same[0]!;
    const place = obstacle.kind === 'output' ? "your brokers' configuration" : path;
    const changes = joinWithAnd(same.map(({ subject }) => subjects[subject]));
    return `Change ${changes} in ${place} by hand, because ${explainObstacle(obstacle, path)}.`;
  });
}

function explainObstacle({ kind, name }: Obstacle, path: string): string {
  const reasons: Record<Obstacle['kind'], string> = {
    'broker-limit': `the brokers refuse the new timeouts until you have changed ${name}`,
    encoding: 'Git cannot patch a file in UTF-16',
    layout: 'kafka-chaos could not verify that an edit would change only these values',
    'no-effect': `another line, or the file of an active profile, overrides ${name}. Change the setting there`,
    output: `${path} is only the output of a command`,
    outside: 'the file is outside of the folder in which you started the run',
    profile: `a patch would also affect the profile "${name}", whose settings differ from the tested settings`,
    reassignment: 'the reassignment must finish before you raise min.insync.replicas',
    safeguard: `they are safe only after you have raised ${name} of the listed topics`,
    'spare-replica': `with acks=all, writes to ${name} fail while one broker is down. First give each partition more replicas than min.insync.replicas`,
    secret: 'a patch would show a secret from a neighboring line',
    sections: 'the file has several sections, and kafka-chaos cannot tell which of them your clients read',
    set: `the option "set" overrides ${name}. Change that option too`,
    shared: `producers and consumers share ${name} in this file, but need different values`,
    size: 'a patch would be too large',
    strimzi: `Strimzi ignores ${name}, and the other timeouts depend on it. For advice without broker settings, use "advice-for: clients"`,
    variable: `${name} gets its value from a variable`,
  };
  return reasons[kind];
}
