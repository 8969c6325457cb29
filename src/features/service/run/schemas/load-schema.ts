import { createRequire } from 'node:module';
import type Avro from 'avsc';
import { UsageError } from '../../../../base/errors.ts';
import { readTextFile } from '../../../../base/text/read-text-file.ts';
import { loadProtobuf } from './protobuf.ts';
import type { RecordSchema } from './schema.ts';

/**
 * The libraries are loaded only now, because few runs need them.
 * @param written such as order.avsc, order.proto or shop.proto#Order
 * @throws UsageError if the file is no such schema, and from `encode`
 */
export function loadSchema(written: string): RecordSchema {
  const [, proto, message] = /^(.+\.proto)(?:#([\w.]+))?$/.exec(written) ?? [];
  if (proto === undefined && !/\.(avsc|json)$/.test(written))
    throw new UsageError(`${written} is neither an Avro schema (.avsc) nor a Protobuf schema (.proto)`);
  const schema = explainErrors(written, () =>
    proto === undefined ? parseAvro(readTextFile(written)) : loadProtobuf(proto, message),
  );
  const unfit = `the record must be JSON that fits ${written} (--record)`;
  return { ...schema, encode: (json) => explainErrors(unfit, () => schema.encode(json)) };
}

function explainErrors<T>(context: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`${context}: ${(error as Error).message}`);
  }
}

/**
 * It encodes plain JSON, and Avro's JSON encoding, which names the branch of each union and can have bytes.
 */
function parseAvro(text: string): RecordSchema {
  const avro: typeof Avro = createRequire(import.meta.url)('avsc');
  const type = avro.Type.forSchema(JSON.parse(text));
  const encode = (json: string): Buffer => {
    const value: unknown = JSON.parse(json);
    const fields: string[] = [];
    const errorHook = (path: string[], _: unknown, wanted: Avro.Type): void =>
      void fields.push(`${path.join('.') || 'the value'} must be of type ${wanted}`);
    if (type.isValid(value, { errorHook })) return type.toBuffer(value);
    try {
      return type.toBuffer(type.fromString(json));
    } catch {
      throw new Error(fields.join('; '));
    }
  };
  return { type: 'AVRO', text, imports: {}, messageIndexes: Buffer.of(), encode };
}
