/** Test files without mocks share the modules of src/. Each must find them in the same state. */
import './with-extensions.ts';
import { budgets } from '../src/kafka/requests/budget/broker-budget.ts';

// A later server can get the same port. With a fake clock, it would wait for the earlier one's rest for ever.
budgets.clear();
