export type HealthStatus = "UP" | "DEGRADED" | "DOWN";

/** What the gateway knows about the services, by their names. */
export interface Health {
  status: HealthStatus;
  services: Record<string, { status: HealthStatus }>;
}

const TIMEOUT = 10_000;

/** The state of the platform; null if the gateway does not answer. It sends the same body with 200 and 503. */
export async function readHealth(): Promise<Health | null> {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), TIMEOUT);
  try {
    const response = await fetch("/health", { headers: { Accept: "application/json" }, signal: controller.signal });
    const body: Partial<Health> = await response.json();
    return body.services ? (body as Health) : null;
  } catch {
    return null;
  } finally {
    clearTimeout(timer);
  }
}
