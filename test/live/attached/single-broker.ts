/** One broker in a container, as people start it with `docker run`. */
import { onTestFinished } from 'vitest';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { docker } from '../engine.ts';

const script = `
printf '%s' "$SETTINGS" > /tmp/server.properties
run="java -Xmx384m -cp /opt/kafka/libs/*"
set -f
$run kafka.tools.StorageTool format -t c2luZ2xlLWJyb2tlci0wMQ -c /tmp/server.properties
exec $run kafka.Kafka /tmp/server.properties`;

/** @param port of the broker, in its network and on this machine. The next port is that of the controller. */
export async function startBroker(name: string, port: number, HostConfig: object) {
  const { reference } = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const settings = {
    'process.roles': 'broker,controller',
    'node.id': 1,
    'controller.quorum.voters': `1@localhost:${port + 1}`,
    listeners: `PLAINTEXT://:${port},CONTROLLER://:${port + 1}`,
    'advertised.listeners': `PLAINTEXT://localhost:${port}`,
    'controller.listener.names': 'CONTROLLER',
    'offsets.topic.replication.factor': 1,
    'log.dirs': '/tmp/data',
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
  const container = await docker.createContainer({
    name,
    Image: reference,
    Entrypoint: ['sh', '-c', script],
    Env: [`SETTINGS=${lines.join('')}`],
    ExposedPorts: { [`${port}/tcp`]: {} },
    HostConfig,
  });
  onTestFinished(() => container.remove({ force: true, v: true }));
  await container.start();
  return container;
}
