import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import type Avro from 'avsc';
import type Protobuf from 'protobufjs';
import type ProtoJson from 'protobufjs/ext/protojson.js';
import { UsageError } from '../../../../base/errors.ts';
import { readTextFile } from '../../../../base/text/read-text-file.ts';

const require = createRequire(import.meta.url);

/** A schema file, as a registry stores it. */
export interface SchemaFile {
  text: string;
  /** By the names under which the file imports them. */
  imports: Record<string, SchemaFile>;
}

/** The schema of the values of a service's inputs. */
export interface RecordSchema extends SchemaFile {
  type: 'AVRO' | 'PROTOBUF';
  /** In the wire format of a registry, these bytes follow the schema's id. */
  messageIndexes: Uint8Array;
  /** @throws Error if the JSON does not fit the schema */
  encode(json: string): Uint8Array;
}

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
  const avro: typeof Avro = require('avsc');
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

/**
 * It encodes Protobuf's JSON format.
 * @param name of a top-level message; needed if the file has several
 */
function loadProtobuf(path: string, name?: string): RecordSchema {
  const protobuf: typeof Protobuf = require('protobufjs');
  const protoJson: typeof ProtoJson = require('protobufjs/ext/protojson.js');
  const read = (file: string): SchemaFile => {
    const text = readTextFile(file);
    const own = (protobuf.parse(text).imports ?? []).filter((each) => !isWellKnown(each));
    return { text, imports: Object.fromEntries(own.map((each) => [each, read(findImport(file, each))])) };
  };
  const file = read(resolve(path));
  const parsed = protobuf.parse(file.text);
  const namespace = parsed.package === undefined ? parsed.root : parsed.root.define(parsed.package);
  const messages = namespace.nestedArray.filter((each) => each instanceof protobuf.Type);
  if (messages.length === 0) throw new Error('the file defines no message');
  const index = messages.findIndex((each) =>
    name === undefined ? messages.length === 1 : each.fullName.endsWith(`.${name}`),
  );
  if (index === -1)
    throw new Error(
      `choose a message by ending the path with ${messages.map((each) => `#${each.name}`).join(' or ')}`,
    );

  const root = new protobuf.Root();
  root.resolvePath = (origin, target) => (origin === '' ? target : findImport(origin, target));
  const type = root.loadSync(resolve(path)).lookupType(messages[index]!.fullName);
  return {
    ...file,
    type: 'PROTOBUF',
    // A list with its length in front. The first message has a short form.
    messageIndexes: index === 0 ? Buffer.of(0) : protobuf.Writer.create().sint32(1).sint32(index).finish(),
    encode: (json) => type.encode(protoJson.fromJsonString(type, json)).finish(),
  };
}

/** The library and the registries have these files. */
const isWellKnown = (name: string): boolean => name.startsWith('google/protobuf/');

/** Imports are relative to a root folder, which is the folder of the importing file or one above it. */
function findImport(origin: string, name: string): string {
  if (isWellKnown(name)) return join(dirname(require.resolve('protobufjs')), name);
  const folder = dirname(origin);
  if (folder === origin) throw new Error(`the import ${name} is neither in its folder nor in one above`);
  return existsSync(join(folder, name)) ? join(folder, name) : findImport(folder, name);
}
