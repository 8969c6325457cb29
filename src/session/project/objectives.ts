import { UsageError } from '../../base/errors.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { parseBytes, parseRate } from '../../base/text/bytes.ts';
import { lineError } from '../../base/text/parse-yaml.ts';
import { allParties } from '../../judge/extensions/feature.ts';
import { normalizeMeasure } from '../../judge/numbers/error-measures.ts';
import { explainUnknownMeasure, getTraits } from '../../judge/numbers/measures.ts';
import { decimal, duration, oneOf } from '../options/values.ts';
import { isRiskName } from '../risks/rules/index.ts';
import {
  type Field,
  readItems,
  readMap,
  readNames,
  readProse,
  readValue,
  refuse,
  refuseUnknown,
} from './field.ts';
import type { Acceptance, Limits } from './project.ts';

export function readLimits(field: Field): Limits {
  const limits: Record<string, number> = {};
  for (const limit of readMap(field)) {
    const { key } = limit;
    const problem = explainUnknownMeasure(key);
    if (problem !== undefined) throw lineError(limit.line, problem);
    // An acceptance has to replace the limit of an error, however each of them spells it.
    const measure = normalizeMeasure(key);
    limits[measure] = Math.min(readValue(limit, readLimit), limits[measure] ?? Infinity);
  }
  return limits;
}

function readLimit(text: string, measure: string): number {
  const { unit } = getTraits(measure);
  if (unit === undefined || text === '0') return decimal(text, measure);
  if (unit === 'ms') return duration(text, measure);
  const value = unit === 'bytes' ? parseBytes(text) : parseRate(text);
  if (value !== undefined) return value;
  const expected = unit === 'bytes' ? 'a size such as 500MB' : 'a rate such as 10MB/s';
  throw new UsageError(`${measure} ${text} is not ${expected}`);
}

export const acceptanceKeys = ['why', 'max-outage', 'limits', 'topics', 'of', 'findings'] as const;

export function readAcceptance(field: Field): Acceptance {
  const fields = readMap(field);
  const unknown = fields.find(({ key }) => !acceptanceKeys.some((each) => each === key));
  if (unknown !== undefined) throw refuseUnknown(unknown, acceptanceKeys, `use ${acceptanceKeys.join(', ')}`);
  const [why, maxOutage, limits, topics, of, findings] = acceptanceKeys.map((each) =>
    fields.find(({ key }) => key === each),
  );
  if (why === undefined) throw refuse(field, 'is accepted without a reason; add the key "why"');
  const acceptance: Acceptance = {
    why: maskText(readProse(why)).replaceAll(/\s+/g, ' '),
    maxOutageMs: maxOutage && readValue(maxOutage, duration),
    limits: limits === undefined ? {} : readLimits(limits),
    topics: topics === undefined ? [] : readNames(topics),
    ...(of && { of: readItems(of).map((item) => readValue(item, oneOf(allParties))) }),
    ...(findings && { findings: readNames(findings) }),
  };
  if (findings !== undefined && field.key !== 'upgrade')
    throw refuse(findings, 'applies only to "upgrade"; move it to accept.upgrade');
  if (of !== undefined && maxOutage === undefined)
    throw refuse(of, 'says whose outages max-outage covers; add max-outage, or remove the key');
  if (acceptance.of?.length === 0) throw refuse(of!, `is empty; add any of ${allParties.join(', ')}`);
  if (isRiskName(field.key)) {
    const limit = maxOutage ?? limits;
    if (limit !== undefined) throw refuse(limit, 'does not apply to a risk; use only why and topics');
    // `watch` measures this risk, and has to know which topics may be unavailable.
    if (field.key === 'too-few-replicas' && acceptance.topics.length === 0)
      throw refuse(field, 'does not say which topics are accepted; add the key "topics"');
  } else if (
    (maxOutage ?? findings) === undefined &&
    Object.keys(acceptance.limits).length + acceptance.topics.length === 0
  )
    throw refuse(field, 'does not say what is accepted; add max-outage, limits or topics');
  return acceptance;
}
