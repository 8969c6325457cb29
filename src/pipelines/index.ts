/** The known pipelines. A new one needs a file in this folder and an entry here. */
import { connect, mirrorMaker } from './connect.ts';
import { javaLoop, javaTransactions } from './java-loops.ts';
import { kafkajsLoop, kafkajsTransactions } from './kafkajs-loops.ts';
import type { KnownPipeline } from './known-pipeline.ts';
import { streams, streamsExactlyOnce } from './streams.ts';

export const pipelines = [
  streams,
  streamsExactlyOnce,
  connect,
  mirrorMaker,
  javaLoop,
  javaTransactions,
  kafkajsLoop,
  kafkajsTransactions,
] as const;

type PipelineName = (typeof pipelines)[number]['name'];
export const pipelineNames = pipelines.map(({ name }) => name) as [PipelineName, ...PipelineName[]];

export const findPipeline = (name: PipelineName): KnownPipeline =>
  pipelines.find((each) => each.name === name)!;
