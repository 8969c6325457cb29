kafka: 3.9.2
mode: kraft-combined
compose: compose.yaml
service: connect
after-start:
  - db: psql -U postgres -c 'create table if not exists outbox (id uuid primary key, aggregatetype text, aggregateid text, payload jsonb)'
  - curl -fsS -X PUT -H Content-Type:application/json -d @connector.json http://connect:8083/connectors/outbox/config
input-command:
  db: psql -U postgres -c "insert into outbox values ('{uuid}', 'order', '{key}', json_build_object('id', {id}))"
output: outbox.event.order
