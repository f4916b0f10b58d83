// Parses a `text/event-stream` until the server closes it. `EventSource` does the same but cannot send a token.
// `onData` is called for every chunk, including heartbeats.
export interface ServerEvent {
  /** The position in the stream, for `Last-Event-ID`. */
  id: string;
  /** Only named events have it. */
  name?: string;
  data: string;
}

export async function* readServerEvents(
  body: ReadableStream<Uint8Array>,
  onData: () => void,
): AsyncGenerator<ServerEvent> {
  const reader = body.pipeThrough(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>).getReader();
  let rest = "";
  let id = "";
  let name = "";
  let data: string[] = [];
  try {
    for (;;) {
      const { value, done } = await reader.read();
      if (done) {
        return;
      }
      onData();
      // The last line can be incomplete, also between the two characters of a line break.
      const lines = (rest + value).split(/\r\n|\n|\r(?!$)/);
      rest = lines.pop() ?? "";
      for (const line of lines) {
        const [, field, content = ""] = /^([^:]*)(?:: ?(.*))?$/s.exec(line) ?? [];
        if (line === "" && data.length > 0) {
          yield { id, ...(name && { name }), data: data.join("\n") };
          name = "";
          data = [];
        } else if (field === "event") {
          name = content;
        } else if (field === "id") {
          id = content;
        } else if (field === "data") {
          data.push(content);
        }
      }
    }
  } finally {
    void reader.cancel().catch(() => {});
  }
}
