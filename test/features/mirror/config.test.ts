import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readMirrorFile } from '../../../src/features/mirror/run/config-file.ts';
import {
  completeProperties,
  mergeMirrorSettings,
  readEffectiveSettings,
} from '../../../src/features/mirror/run/properties.ts';

function read(content: string | Buffer, set = {}, name = 'mm2.properties') {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-mirror-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), content);
  const said: string[] = [];
  const file = readMirrorFile(join(folder, name), (line) => said.push(line));
  const options = { ...file, version: file.version ?? '4.3.1' };
  const properties = completeProperties(options, mergeMirrorSettings(options, set), {
    topic: 't',
    brokers: 3,
  });
  return {
    options,
    properties,
    effective: readEffectiveSettings(options, properties),
    said: said.join('\n'),
  };
}

const flow = 'clusters = east, west\neast->west.enabled = true\n';

describe('mm2.properties', () => {
  test('keeps a misspelt key, and says that it has no effect', () => {
    const { effective, said } = read(`${flow}
east->west.sync.group.offset.enabled = true
refresh.topics.enabled = true
refresh.topics.interval.seconds = 5
emit.heartbeats.interval.seconds = 5
checkpoints.topic.replication.factor = 3
west.offset.flush.timeout.ms = 5000`);
    expect(effective['sync.group.offsets.enabled']).toBe('false');
    expect(said).toMatch(
      /^[^\n]*no setting east->west.sync.group.offset.enabled, .* did you mean sync.group.offsets.enabled\?$/,
    );
  });

  test('keeps no address, login or filter of the team', () => {
    const { properties, said } = read(`${flow}
east.bootstrap.servers = kafka.east.invalid:9093
west.producer.bootstrap.servers = kafka.west.invalid
east->west.source.cluster.bootstrap.servers = \${env:EAST}
east.sasl.oauthbearer.token.endpoint.url = https://login.invalid/token
west.consumer.interceptor.classes = com.example.Monitor
value.converter.schema.registry.url = http://registry.invalid
rest.advertised.host.name = mm2.invalid
config.providers = env
east->west.topics = orders.*
groups.exclude = .*
replication.factor = 5`);
    expect(JSON.stringify(properties)).not.toMatch(/invalid|example|env|orders|exclude/);
    expect(properties).toMatchObject({ topics: 't', 'replication.factor': '3' });
    expect(said).toMatch(/ignores east->west\.topics, groups\.exclude/);
  });

  test('gives the same result as Windows saves it', () => {
    const text = `${flow}offset.lag.max = 10  \n`;
    const saved = Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
    expect(read(saved).properties).toEqual(read(text).properties);
  });

  test('a line of the flow overrides a general one, and --set overrides both', () => {
    const text = `${flow}east->west.offset.lag.max = 1\noffset.lag.max = 2\nwest->east.offset.lag.max = 3`;
    expect(read(text).effective['offset.lag.max']).toBe('1');
    expect(read(text, { 'offset.lag.max': '4' }).effective['offset.lag.max']).toBe('4');
  });

  test('of two flows, the one whose line comes first is tested, and --set cannot name the other', () => {
    const text = 'clusters = dr, prod\nprod->dr.enabled = true\ndr->prod.enabled = true';
    expect(read(text).options).toMatchObject({ source: 'prod', target: 'dr' });
    expect(() => read(text, { 'dr->prod.offset.lag.max': '0' })).toThrow('tests the flow prod->dr');
  });

  test('says that MirrorMaker ignores a setting without its alias', () => {
    const { effective, said } = read(`${flow}consumer.isolation.level = read_committed`);
    expect(effective['consumer.isolation.level']).toBe('read_uncommitted');
    expect(said).toContain('write east.consumer.isolation.level=read_committed');
  });

  test.each([
    ['acks=all', /no line such as "clusters/],
    ['clusters = east, west', /no flow between the clusters is enabled/],
    [`${flow}sync.group.offsets.enabled = true # for failover`, /must be true or false/],
    [
      `${flow}replication.policy.class = com.example.Policy`,
      /com\.example\.Policy, which is not part of Kafka/,
    ],
    [`${flow}sync.group.offsets.enabled=true\nemit.checkpoints.interval.seconds=3600`, /at most 600/],
  ])('refuses %j', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

describe("Strimzi's KafkaMirrorMaker2", () => {
  const readSpec = (spec: object) =>
    read(
      JSON.stringify({ apiVersion: 'kafka.strimzi.io/v1', kind: 'KafkaMirrorMaker2', spec }),
      {},
      'mm2.yaml',
    );
  const source = { alias: 'east', bootstrapServers: 'east.invalid:9092' };
  const target = { alias: 'west', config: { 'offset.flush.interval.ms': 1000 } };
  const sync = { config: { 'sync.group.offsets.enabled': true } };
  const connectors = { sourceConnector: { config: { 'offset.lag.max': 0 } }, checkpointConnector: sync };

  test('has the same meaning in v1 and v1beta2', () => {
    const ofV1 = readSpec({ version: '4.1.0', target, mirrors: [{ source, ...connectors }] });
    const mirrors = [{ sourceCluster: 'east', targetCluster: 'west', ...connectors }];
    expect(readSpec({ version: '4.1.0', clusters: [source, target], mirrors }).options).toEqual(ofV1.options);
    expect(ofV1.options.version).toBe('4.1.0');
    expect(ofV1.effective).toMatchObject({
      'offset.lag.max': '0',
      'sync.group.offsets.enabled': 'true',
      'offset.flush.interval.ms': '1000',
    });
  });

  test('a setting in the wrong connector has no effect', () => {
    const mirrors = [{ source, sourceConnector: sync, checkpointConnector: {} }];
    const { effective, said } = readSpec({ target, mirrors });
    expect(effective['sync.group.offsets.enabled']).toBe('false');
    expect(said).toContain('move it to checkpointConnector');
  });

  test('a paused checkpoint connector copies no offsets', () => {
    const mirrors = [{ source, ...connectors, checkpointConnector: { ...sync, state: 'paused' } }];
    expect(readSpec({ target, mirrors }).effective['emit.checkpoints.enabled']).toBe('false');
  });

  test.each([
    { 'replication.policy.class': 'org.apache.kafka.connect.mirror.IdentityReplicationPolicy' },
    { 'replication.policy.separator': '' },
  ])('refuses %j in only one connector', (config) => {
    const mirrors = [{ source, sourceConnector: { config }, checkpointConnector: sync }];
    expect(() => readSpec({ target, mirrors })).toThrow(
      /differs between sourceConnector and checkpointConnector/,
    );
  });
});
