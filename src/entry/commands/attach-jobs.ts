import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatRows } from '../../base/document/terminal.ts';
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { formatCommand } from '../../base/format-command.ts';
import { docsPath, isInstalled, packageFolder } from '../../base/installation.ts';
import { wrapText } from '../../base/text/words.ts';
import { findNamespace } from '../../drivers/attached/kubernetes/kubectl.ts';
import { refuseTwoLogins } from '../../drivers/attached/kubernetes/namespace-access.ts';
import { canManageAcls, chooseJobLogin } from '../../drivers/attached/kubernetes/strimzi/job-login.ts';
import {
  formatJobManifest,
  type JobSetup,
  jobPurposes,
  listBrokerSets,
  templateFolder,
} from '../../drivers/attached/kubernetes/strimzi/job-manifest.ts';
import { findKafka, listParts } from '../../drivers/attached/kubernetes/strimzi/resources.ts';
import { writeOutputFiles } from '../../session/options/arguments.ts';
import type { Request } from './definitions/index.ts';

export const jobsFolder = 'kafka-chaos-jobs';
const exampleImage = 'registry.example/kafka-chaos:1';
const kinds = ['watch', 'run'] as const;
const width = 80;

/** A sentence, and its commands. */
type Step = [text: string, ...commands: string[][]];

/** @returns what was written, and the next steps */
export async function writeJobs(request: Request<'attach'>, folder: string): Promise<string> {
  const { address, namespace, context, jobImage: image = exampleImage } = request;
  if (namespace === undefined || address?.includes(':'))
    throw new UsageError(
      `--job-image is for Strimzi, and needs --namespace without an address; for other clusters, see ${docsPath('guides/kubernetes.md')}`,
    );
  refuseTwoLogins(request);
  if (existsSync(folder)) throw new UsageError(`${folder} already exists; remove it to write the Jobs again`);
  const { kubectl } = await findNamespace(namespace, context);
  const kafka = await findKafka(kubectl, address);
  const { name } = kafka.metadata;
  const parts = await listParts(kubectl, name);
  if (listBrokerSets(parts).length === 0)
    throw new EnvironmentError(`the Kafka ${name} has no StrimziPodSet with brokers; wait for the operator`);
  const setup = { ...parts, kafka, namespace, image, login: await chooseJobLogin(kubectl, kafka, request) };
  const manifests = kinds.map((kind) => ({
    path: join(folder, `${kind}.yaml`),
    content: formatJobManifest(kind, setup),
  }));
  const script = join(folder, 'run-job.sh');
  const content = readFileSync(join(templateFolder, 'run-job.sh'));
  writeOutputFiles([...manifests, { path: script, content, mode: 0o755 }], { createsFolders: true });

  const where = ['--namespace', namespace, ...(kubectl.context ? ['--context', kubectl.context] : [])];
  const steps: Step[] = [
    describeBuild(image),
    ...listAccessSteps(setup, where),
    [
      'Review a manifest, and run it. This one restarts your brokers:',
      [script, join(folder, 'watch.yaml'), ...where],
    ],
  ];
  return [
    `Strimzi cluster ${name}, listener ${setup.login.listener.name}`,
    `Wrote two Jobs to ${folder}, each with its Role${setup.login.by === 'new-user' ? ' and its KafkaUser' : ''}:`,
    formatRows(
      kinds.map((kind) => [`${kind}.yaml`, jobPurposes[kind]]),
      width,
    ),
    '',
    'Next steps:',
    ...steps.flatMap(([text, ...commands], index) => [
      `${index + 1}. ${wrapText(text, width - 3).join('\n   ')}`,
      ...commands.map((words) => `     ${formatCommand(words)}`),
    ]),
    '',
    `For pull secrets and OpenShift, see ${docsPath('guides/kubernetes.md')}`,
    '',
  ].join('\n');
}

const describeBuild = (image: string): Step => [
  image === exampleImage
    ? `Build and push the image. Replace ${image} with a name in your registry, here and in the manifests (--job-image does that for you):`
    : 'Build and push the image, unless your registry already has it:',
  ...(isInstalled ? [] : [['npm', 'run', 'build']]),
  ['docker', 'build', '--file', join(templateFolder, 'Dockerfile'), '--tag', image, packageFolder],
  ['docker', 'push', image],
];

function listAccessSteps({ kafka, login: { by, listener } }: JobSetup, where: readonly string[]): Step[] {
  const steps: Step[] = [];
  if (by === 'file')
    steps.push([
      `Store the login for the listener ${listener.name} in a Secret, with all files that it refers to:`,
      [
        'kubectl',
        'create',
        'secret',
        'generic',
        'kafka-chaos-login',
        '--from-file=client.properties',
        ...where,
      ],
    ]);
  if (kafka.spec.kafka.authorization && (by === 'nothing' || (by === 'new-user' && !canManageAcls(kafka))))
    steps.push([
      `In your authorizer, give the Job's user the permissions in ${docsPath('guides/watch.md')}.`,
    ]);
  if (listener.networkPolicyPeers?.length)
    steps.push([
      `Add the pods with the label app.kubernetes.io/name=kafka-chaos to the networkPolicyPeers of the listener ${listener.name}.`,
    ]);
  return steps;
}
