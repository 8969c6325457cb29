import type * as platformatic from '@platformatic/kafka';

/**
 * When @platformatic/kafka is imported, it compiles some forty validators for the options of its clients,
 * which takes a fifth of a dry run. Call this before that import, and each is compiled at its first use. A
 * real run does not call it, because compiling later could delay the probe.
 */
export async function deferValidators(): Promise<void> {
  // The package exports `ajv` only together with its clients. If a version moves the file, it is just slower.
  const { href } = new URL('./utils.js', import.meta.resolve('@platformatic/kafka'));
  const { ajv }: Partial<typeof platformatic> = await import(href).catch(() => ({}));
  if (ajv === undefined) return;
  const compile = ajv.compile.bind(ajv);
  // Ajv remembers the validator of each schema.
  const compileLater = (schema: object): unknown =>
    new Proxy((data: unknown) => compile(schema)(data), {
      get: (_, key) => Reflect.get(compile(schema), key),
    });
  Object.assign(ajv, { compile: compileLater });
}
