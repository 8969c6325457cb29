/** The pipeline of an experiment: a known one, or the application of the user. */
import { z } from 'zod';
import type { Say } from '../../base/say.ts';
import { guarantees } from '../../features/pipeline/events.ts';
import { findPipeline, pipelineNames } from '../../features/pipeline/run/built-in/index.ts';
import type { PipelineOptions } from '../../features/pipeline/run/pipeline.ts';
import { usualTemplate } from '../../features/pipeline/run/template.ts';
import { milliseconds } from './data-file.ts';
import type { WrittenExpectation } from './expectation.ts';
import { describeFirstRecord, loadRecord, validateRecord } from './pipeline-record.ts';

export { maxPartitions } from '../../features/pipeline/run/topics.ts';

const topic = z.string().regex(/^[\w.-]{1,249}$/, 'is not a valid topic name');

/** What experiments, the command line and `cluster.pipeline` have in common. */
export const pipelineFields = {
  /** The input topic, or several topics for a join. */
  input: z.union([topic, z.array(topic).nonempty()], { error: 'is not a valid topic name' }),
  /** The output topic. */
  output: topic,
  /** How many processes of the application share the work. */
  instances: z.int().min(1).max(10).default(1),
  /** Input records per second. */
  rate: z.int().min(1).max(1_000).default(50),
  /** Whether the application may reorder records with the same key. */
  anyOrder: z.boolean().default(false),
  /**
   * Whether a few inputs are written in a transaction that is aborted. Default: if exactly once is expected.
   */
  abortedInput: z.boolean().optional(),
  /** After this time without any output, the pipeline is stuck. */
  patienceMs: milliseconds.default(120_000),
};

export const pipelineSchema = z
  .strictObject({
    ...pipelineFields,
    /** The input topic, or several topics for a join. Required without `known`. */
    input: pipelineFields.input.optional(),
    /** The output topic. Required without `known`. */
    output: pipelineFields.output.optional(),
    /** A built-in pipeline, which has its own command and topics. */
    known: z.enum(pipelineNames).optional(),
    /** Whether a similar built-in pipeline over the first library of `--client` replaces `known`. */
    matchesClient: z.boolean().optional(),
    /** A shell command. Omit it if the application is already running. */
    command: z.string().min(1).optional(),
    /**
     * A template with `{id}`, or the path of a file that has one or exports functions
     * (docs/guides/pipelines.md).
     */
    record: z.string().default(usualTemplate),
    /** Default: exactly once, or what a known pipeline promises. */
    expect: z.enum(guarantees).optional(),
  })
  .superRefine(({ known, command, input, output, record }, context) => {
    const refuse = (message: string) => context.addIssue({ code: 'custom', message });
    if (known !== undefined && (command ?? input ?? output) !== undefined)
      refuse('a built-in pipeline has its own command and topics, so you cannot set them');
    else if (known === undefined && (input === undefined || output === undefined))
      refuse('a pipeline needs an input topic and an output topic');
    else if (output !== undefined && [input].flat().includes(output))
      refuse(`${output} cannot be both an input topic and the output topic`);
    const problem = validateRecord(record);
    if (problem !== undefined) refuse(problem);
  });
export type Pipeline = z.output<typeof pipelineSchema>;

const getGuarantee = ({ expect, known }: Pipeline) =>
  expect ?? (known === undefined ? 'exactly-once' : findPipeline(known).promises);

/** Every run with a pipeline has it. */
export const expectGuarantee = (pipeline: Pipeline): WrittenExpectation => ({
  name: `the pipeline processes each input ${getGuarantee(pipeline).replaceAll('-', ' ')}`,
  measure: 'pipeline.violations',
  equals: 0,
});

/** Does what takes time or can fail before a cluster boots: a known pipeline may have to be built. */
export async function preparePipeline(pipeline: Pipeline, say: Say): Promise<PipelineOptions> {
  const { known, abortedInput, input, output, command } = pipeline;
  const expect = getGuarantee(pipeline);
  const record = await loadRecord(pipeline.record);
  // Throws if the user's functions make no record.
  if (input !== undefined) describeFirstRecord(pipeline.record, [input].flat());
  return {
    ...pipeline,
    ...(known === undefined
      ? { input: [input!].flat(), output: output!, command }
      : await findPipeline(known).prepare(say)),
    record,
    expect,
    abortedInput: abortedInput ?? expect === 'exactly-once',
  };
}

/** A line for a dry run. @throws UsageError if the user's functions make no record */
export function describePipelineLoad(pipeline: Pipeline): string {
  const {
    known,
    command,
    instances,
    rate,
    input = 'its input topic',
    output = 'its output topic',
  } = pipeline;
  const program = known === undefined ? command : `the pipeline ${known}`;
  const start = program === undefined ? '' : `run ${program}${instances > 1 ? ` ${instances} times` : ''}, `;
  const guarantee = getGuarantee(pipeline).replaceAll('-', ' ');
  const first = describeFirstRecord(pipeline.record, [input].flat());
  const example = first === undefined ? '' : `; a sample record has ${first}`;
  return `${start}write ${rate} records per second to ${[input].flat().join(', ')}, and expect each record ${guarantee} in ${output}${example}`;
}
