/** Without a container registry, without-registry.sh of the example shop builds these images. */
export const areImagesBuilt = process.env.KAFKA_CHAOS_IMAGES === 'build';

export const images = areImagesBuilt
  ? { python: 'compose-shop/python', postgres: 'compose-shop/postgres' }
  : { python: 'python:3.15-slim', postgres: 'postgres:17' };
