/** A team on an older Kafka, with mutual TLS between the brokers and to ZooKeeper, and a control plane. */
import { storePassword } from './certificates.ts';
import { home } from './machines.ts';
import { getClientPort, logDirectories, type Team } from './team-cluster.ts';

const useStores = (prefix: string) => `${prefix}ssl.keystore.location=${home}/own.p12
${prefix}ssl.keystore.password=${storePassword}
${prefix}ssl.truststore.location=${home}/trusted.p12
${prefix}ssl.truststore.password=${storePassword}
`;

export const teamWithTls: Team = {
  versions: ['3.6.2', '3.9.2', '4.4.0'],
  writeBrokerProperties: (id) => `broker.id=${id}
listeners=INTERNAL://:9092,CONTROLLER://:9094,CLIENT://:${getClientPort(id)}
advertised.listeners=INTERNAL://broker-${id}:9092,CONTROLLER://broker-${id}:9094,CLIENT://127.0.0.1:${getClientPort(id)}
listener.security.protocol.map=INTERNAL:SSL,CONTROLLER:SSL,CLIENT:SASL_PLAINTEXT
inter.broker.listener.name=INTERNAL
control.plane.listener.name=CONTROLLER
ssl.client.auth=required
${useStores('listener.name.internal.')}
${useStores('listener.name.controller.')}
sasl.enabled.mechanisms=SCRAM-SHA-512
listener.name.client.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
authorizer.class.name=kafka.security.authorizer.AclAuthorizer
super.users=User:CN=broker;User:admin
zookeeper.connect=zookeeper:2182/kafka
zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
zookeeper.ssl.client.enable=true
zookeeper.set.acl=true
${useStores('zookeeper.')}
log.dirs=${logDirectories[0]}
log.index.size.max.bytes=65536
num.partitions=4
default.replication.factor=3
min.insync.replicas=2
offsets.topic.num.partitions=5
`,
  overrides: { 'message.timestamp.difference.max.ms': '86400000' },
  adminProperties: `security.protocol=SSL\n${useStores('').replace('own.p12', 'broker.p12')}`,
  zooKeeperProperties: `dataDir=${home}/data
clientPort=2181
secureClientPort=2182
serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
ssl.clientAuth=want
admin.enableServer=false
authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
${useStores('').replaceAll('store.', 'Store.')}`,
};
