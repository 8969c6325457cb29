import type { RecordFunctions } from 'kafka-chaos';

/** The last invoice of each customer must begin with the number of that customer's orders. */
export default {
  check(orders, invoices) {
    const counted = new Map(invoices.map(({ key, value }) => [`${key}`, Number.parseInt(`${value}`, 10)]));
    return [...Map.groupBy(orders, ({ key }) => `${key}`)]
      .filter(([customer, own]) => counted.get(customer) !== own.length)
      .map(([customer, own]) => `${customer}: ${counted.get(customer)} instead of ${own.length}`);
  },
} satisfies RecordFunctions;
