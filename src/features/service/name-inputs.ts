import type { AffectedInput } from './measure/affected-inputs.ts';

const labels = { lost: 'First lost', duplicated: 'First duplicated', stuck: 'First waiting' };

/** The first input with each result. Numbers have no separators, so that they can be searched for. */
export const nameFirstInputs = (inputs: readonly AffectedInput[] = []): [label: string, text: string][] =>
  Object.entries(labels).flatMap(([result, label]) => {
    const { id, source, offset } = inputs.find((each) => each.result === result) ?? {};
    if (id === undefined && offset === undefined) return [];
    const parts = [id && `id ${id}`, source, offset !== undefined && `offset ${offset}`];
    return [[label, parts.filter(Boolean).join(', ')]];
  });
