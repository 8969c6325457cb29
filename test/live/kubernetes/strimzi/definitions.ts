/** Minimal definitions of Strimzi's resources. They accept any field, and a test can write the status that the operator would write. */
import { kubectl, type Resource } from '../kubectl.ts';

const group = 'kafka.strimzi.io';
const kinds = { kafkas: 'Kafka', kafkausers: 'KafkaUser' };
const ownLabel = 'kafka-chaos-test/look-alike';

export async function defineResources(version = 'v1'): Promise<AsyncDisposable> {
  await removeDefinitions();
  const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  await kubectl.apply(
    ...Object.entries(kinds).map(([plural, kind]) => ({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}`, labels: { [ownLabel]: 'true' } },
      spec: {
        group,
        scope: 'Namespaced',
        names: { plural, kind },
        versions: [{ name: version, served: true, storage: true, schema: { openAPIV3Schema } }],
      },
    })),
  );
  await kubectl.run('wait', '--for=condition=Established', 'crds', `--selector=${ownLabel}`);
  return { [Symbol.asyncDispose]: removeDefinitions };
}

/** @throws Error if the real Strimzi is installed, whose definitions the tests must not replace */
export async function removeDefinitions(): Promise<void> {
  const others = await kubectl.list('crds', `--selector=!${ownLabel}`);
  if (others.some(({ spec }) => spec.group === group))
    throw new Error('Strimzi is installed in this Kubernetes. Run these tests in one without Strimzi.');
  await kubectl.run('delete', 'crds', `--selector=${ownLabel}`);
}

export const describeResource = (kind: string, name: string, fields: Resource, version = 'v1'): Resource => ({
  apiVersion: `${group}/${version}`,
  kind,
  ...fields,
  metadata: { name, ...fields.metadata },
});
