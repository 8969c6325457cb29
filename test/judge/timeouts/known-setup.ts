/** The options with which no advice is withheld for lack of knowledge about the topics. */
export const soundTopics = ['broker:default.replication.factor=3', 'broker:min.insync.replicas=2'];

export const soundTopicOptions = soundTopics.flatMap((each) => ['--set', each]);
