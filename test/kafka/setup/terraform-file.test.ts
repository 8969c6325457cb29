import { expect, test } from 'vitest';
import { findTestVersion, readSetup, type SetupFiles } from '../../../src/kafka/setup/read-setup.ts';
import { findRealNodes } from '../../../src/kafka/setup/real-nodes.ts';
import { enterProject } from '../../session/project/in-project.ts';

const configuration = `resource "aws_msk_configuration" "shop" {
  server_properties = <<-PROPERTIES
    min.insync.replicas = 2
  PROPERTIES
}
`;
const printCluster = (version: string, brokers = '6'): string => `resource "aws_msk_cluster" "shop" {
  # kafka_version = "1.1.1"
  kafka_version = ${version} # agreed with the platform team
  number_of_broker_nodes = ${brokers}
}
`;

function read(text: string): SetupFiles {
  enterProject({ 'kafka.tf': text });
  return readSetup({ brokerConfig: 'kafka.tf' }, () => {});
}

test.each([
  ['"3.6.0"', '3.6.0', 'zk', '3.6.0'],
  ['"3.9.x"', '3.9', 'zk', '3.9.2'],
  ['"3.9.x.kraft"', '3.9', 'kraft', '3.9.2'],
  ['"2.8.2.tiered"', '2.8.2', 'zk', undefined],
  ['var.kafka_version', undefined, undefined, undefined],
])('kafka_version = %s of Amazon MSK is Kafka %s in mode %s', (written, version, mode, tested) => {
  const files = read(configuration + printCluster(written));
  expect(files.provider).toBe('Amazon MSK');
  const nodes = findRealNodes(files);
  expect([nodes.version, nodes.mode, nodes.brokers]).toEqual([version, mode, 6]);
  expect(findTestVersion(files.brokerConfig!)).toBe(tested);
});

test('takes no value from an expression, or from clusters that differ', () => {
  const clusters = printCluster('"3.6.0"', '3 * var.zones') + printCluster('"3.5.1"', '3 * var.zones');
  const { version, brokers } = findRealNodes(read(configuration + clusters));
  expect([version, brokers]).toEqual([undefined, undefined]);
});

test('does not take the file of another provider for Amazon MSK', () => {
  expect(read(configuration.replace('aws_msk_configuration', 'local_file'))).toMatchObject({
    provider: undefined,
    brokerConfig: { settings: { 'min.insync.replicas': '2' } },
  });
});
