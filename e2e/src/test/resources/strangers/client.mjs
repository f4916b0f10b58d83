// Sends requests with Node's fetch. ForeignClient describes the lines on the standard input and output.
import { appendFileSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";

async function send({ url, method, headers, body, answer }) {
  const bytes = readFileSync(body);
  const response = await fetch(url, { method, headers, body: bytes.length > 0 ? bytes : undefined });
  for await (const part of response.body ?? []) {
    appendFileSync(answer, part);
  }
  return response.status;
}

for await (const line of createInterface({ input: process.stdin })) {
  const order = JSON.parse(line);
  send(order)
    .catch((failure) => failure.cause ?? failure)
    .then((outcome) => process.stdout.write(`${order.id} ${outcome}\n`));
}
