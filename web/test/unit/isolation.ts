// Test files share a worker. This gives each file fresh modules, and removes the timers, mocks and globals it leaves.
import { afterAll, vi } from "vitest";

const globals = new Set(Object.keys(globalThis));
const timers: NodeJS.Timeout[] = [];

vi.resetModules();

for (const name of ["setTimeout", "setInterval"] as const) {
  const schedule: (...parameters: Parameters<typeof setTimeout>) => NodeJS.Timeout = globalThis[name];
  vi.stubGlobal(name, (...parameters: Parameters<typeof setTimeout>) => {
    const timer = schedule(...parameters);
    timers.push(timer);
    return timer;
  });
}

afterAll(() => {
  vi.restoreAllMocks().useRealTimers().unstubAllGlobals();
  timers.forEach(clearTimeout);
  for (const name of Object.keys(globalThis)) {
    // Vitest's own globals begin with two underscores.
    if (!globals.has(name) && !name.startsWith("__")) {
      Reflect.deleteProperty(globalThis, name);
    }
  }
});
