/** The verdicts of earlier rehearsals named their steps in few words, such as "broker-3 to KRaft". */

const phases: Readonly<Record<string, string>> = {
  'controllers started': 'start of the controllers',
  'all brokers in migration mode': 'registration of the brokers with the controllers',
  'metadata copied': 'copy of the metadata',
  'dual write active': 'test of the dual write',
  'all brokers on KRaft': 'check that all brokers use KRaft',
  'ZooKeeper shut down': 'shutdown of ZooKeeper',
  'controllers removed': 'removal of the controllers',
  'all brokers back on ZooKeeper': 'end of the rollback to ZooKeeper',
  'feature upgrade': 'feature upgrade',
  'protocol upgrade': 'protocol upgrade',
};

const restarts: Readonly<Record<string, string>> = {
  'into migration mode': 'in migration mode',
  'to KRaft': 'in KRaft mode',
  'off ZooKeeper': 'without ZooKeeper',
};

const ofPhase = new RegExp(`(?<=(?:during|after|before) )(?:${Object.keys(phases).join('|')})`, 'g');
const ofRestart =
  /(during )?(?<!\bof )\b((?:broker|controller|node)-\d+) (back )?((?:to|into|off) (?:\d+(?:\.\d+)+|migration mode|KRaft|ZooKeeper))/g;

/** Gives the steps in a stored reason or finding their present names. */
export const renameSteps = (text: string): string =>
  text
    .replaceAll(ofPhase, (name) => `the ${phases[name]}`)
    .replaceAll(ofRestart, (_, during: string, node: string, back: string, target: string) => {
      const goal = target.replace(/^\w+ /, '').replace(/^\d/, 'Kafka $&');
      if (back)
        return during ? `while ${node} was rolled back to ${goal}` : `the rollback of ${node} to ${goal}`;
      const how = restarts[target] ?? `with ${goal}`;
      return during ? `while ${node} restarted ${how}` : `the restart of ${node} ${how}`;
    });
