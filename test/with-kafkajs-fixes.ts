/** Import this in a program that creates its own kafkajs clients. */
import { fixKafkajs } from '../src/kafka/clients/kafkajs-fixes.ts';

fixKafkajs();
