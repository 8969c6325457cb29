/** Fills in the manifests of compose/kubernetes for one Kafka of Strimzi. Their comments are kept. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Document, isScalar, parseAllDocuments, visit, type YAMLSeq } from 'yaml';
import { canManageAcls, describeJobUser, type JobKind, type JobLogin } from './job-login.ts';
import { type OperatorState, rollAnnotation } from './operator-work.ts';
import { nameCaSecret, nameUserSecret } from './security.ts';

export interface JobSetup extends OperatorState {
  namespace: string;
  login: JobLogin;
  image: string;
}

export const templateFolder = join(import.meta.dirname, '../../../../../compose/kubernetes');

export const jobPurposes: Record<JobKind, string> = {
  watch: "Asks Strimzi's operator to restart all brokers, and gives a verdict.",
  run: 'Kills a broker. Do not use it in production.',
};

const scaleDownComment = `\
# Before you watch a scale-down, add Alter to the KafkaUser's operations on the cluster. Without it, watch
# cannot move its test topic off the brokers, and Strimzi refuses to remove them until the watch has ended.
# Remove Alter afterwards, because it also allows the user to change ACLs.
`;

export function formatJobManifest(kind: JobKind, setup: JobSetup): string {
  const { kafka, namespace, login, image, pods, podSets } = setup;
  const template = readFileSync(join(templateFolder, `${kind}.yaml`), 'utf8')
    .replace(/^(#.*\n)+/, '')
    .replaceAll(/# CHANGE.*(?=Keep)/g, '# ')
    .replaceAll(/ # CHANGE.*/g, '');
  const documents: Document[] = [...parseAllDocuments(template)];
  const find = (wanted: string): Document => documents.find((each) => each.get('kind') === wanted)!;
  const [role, job] = [find('Role'), find('Job')];

  const ownUser = login.by === 'new-user' ? `kafka-chaos-${kind}-${kafka.metadata.name}` : undefined;
  const user = login.by === 'user' ? login.user : ownUser;
  if (ownUser !== undefined) {
    const resource = describeJobUser(ownUser, kind, kafka, login.listener);
    documents.unshift(new Document(resource, { aliasDuplicateObjects: false }));
  }

  if (kind === 'watch') role.set('rules', role.createNode(listWatchRules(setup)));
  for (const rule of listLoginRules(setup, user)) (role.get('rules') as YAMLSeq).add(role.createNode(rule));
  const podNames = podSets.flatMap(({ spec }) => spec.pods.map(({ metadata }) => metadata.name));

  const podSpec = ['spec', 'template', 'spec'];
  job.setIn([...podSpec, 'containers', 0, 'image'], image);
  job.setIn([...podSpec, 'containers', 0, 'args', 0], formatJobScript(kind, setup, user));
  const pullSecrets = new Set(
    pods.flatMap(({ spec }) => spec.imagePullSecrets ?? []).map(({ name }) => name),
  );
  if (pullSecrets.size > 0)
    job.setIn(
      [...podSpec, 'imagePullSecrets'],
      [...pullSecrets].map((name) => ({ name })),
    );

  const texts = documents.map((document) => {
    document.setIn(['metadata', 'namespace'], namespace);
    visit(document, {
      Seq(_, list) {
        if (list.anchor === 'pods') list.items = podNames.map((name) => document.createNode(name));
        if (document !== job && list.items.every(isScalar)) list.flow = true;
      },
    });
    return document.toString({ directives: false, lineWidth: 0, flowCollectionPadding: false });
  });
  const lacksAlter = kind === 'watch' && ownUser !== undefined && canManageAcls(kafka);
  return `# ${jobPurposes[kind]}\n${lacksAlter ? scaleDownComment : ''}${texts.join('---\n')}`;
}

export const listBrokerSets = ({ podSets }: Pick<JobSetup, 'podSets'>): string[] =>
  podSets
    .filter(({ spec }) =>
      spec.pods.some(({ metadata }) => metadata.labels?.['strimzi.io/broker-role'] === 'true'),
    )
    .map(({ metadata }) => metadata.name);

function formatJobScript(kind: JobKind, setup: JobSetup, user: string | undefined): string {
  const { kafka, namespace, login } = setup;
  const target = [
    `${kafka.metadata.name} --namespace ${namespace}`,
    ...(user === undefined ? [] : [`--kafka-user ${user}`]),
    ...(login.by === 'file' ? ['--client-config /login/client.properties'] : []),
  ].join(' ');
  const commands = {
    watch: [
      `exec kafka-chaos watch ${target} \\`,
      '  --out results -- \\',
      `  kubectl annotate --overwrite strimzipodset ${listBrokerSets(setup).join(' ')} ${rollAnnotation}=true`,
    ],
    run: [
      `kafka-chaos attach ${target} --helper-image "$IMAGE"`,
      'exec kafka-chaos run kill-leader --cluster cluster.yaml --yes --out results',
    ],
  };
  // The status 1 of kubectl would mean No-go.
  const waitForUser = `kubectl wait kafkauser/${user} --for=condition=Ready --timeout=5m || exit 2`;
  return [...(login.by === 'new-user' ? [waitForUser] : []), ...commands[kind], ''].join('\n');
}

const allow = (verbs: string[], group: string, resource: string, resourceNames?: string[]): object => ({
  apiGroups: [group],
  resources: [resource],
  resourceNames,
  verbs,
});

const listWatchRules = (setup: JobSetup): object[] => [
  allow(['get'], '', 'namespaces'),
  allow(['list'], '', 'pods'),
  allow(['list'], 'kafka.strimzi.io', 'kafkanodepools'),
  allow(['list'], 'core.strimzi.io', 'strimzipodsets'),
  allow(['get', 'patch'], 'core.strimzi.io', 'strimzipodsets', listBrokerSets(setup)),
];

function listLoginRules({ kafka, login: { listener } }: JobSetup, user: string | undefined): object[] {
  // The Secret of a custom certificate also has the brokers' private key.
  const hasClusterCa = listener.tls && listener.configuration?.brokerCertChainAndKey === undefined;
  const secrets = [
    ...(hasClusterCa ? [nameCaSecret(kafka)] : []),
    ...(user === undefined ? [] : [nameUserSecret(kafka, user)]),
  ];
  return [
    allow(['get'], 'kafka.strimzi.io', 'kafkas', [kafka.metadata.name]),
    ...(user === undefined
      ? []
      : [allow(['get', 'list', 'watch'], 'kafka.strimzi.io', 'kafkausers', [user])]),
    // A rule with an empty list of names would cover all Secrets.
    ...(secrets.length === 0 ? [] : [allow(['get'], '', 'secrets', secrets)]),
  ];
}
