// Marks notifications as read, and updates the bell in the header.
import { Store } from "../store";
import { api } from "./client";
import type { Schemas } from "./types";

/** Incremented whenever notifications are marked as read, so that the bell reloads its count. */
export const lastRead = new Store(0);

/** Marks notifications as read: some by their ids, or all until a time. */
export async function markRead(which: Schemas["NotificationsRead"]): Promise<void> {
  await api.post("/api/v1/notifications/read", { body: which });
  lastRead.set(lastRead.value + 1);
}
