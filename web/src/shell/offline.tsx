import { storedAt } from "../api/client";
import { Icon } from "../parts/picture/icon";
import { RelativeTime } from "../parts/text/time";
import { Store, useStore } from "../store";
import { words } from "../words/words";

const text = words<typeof import("../words/common.en.json")>("common");

const isOnline = new Store(navigator.onLine);
addEventListener("online", () => isOnline.set(true));
addEventListener("offline", () => isOnline.set(false));

/** Says that there is no connection, what still works, and how old it is. */
export function OfflineNotice() {
  const online = useStore(isOnline);
  const since = useStore(storedAt);
  return (
    <div role="status">
      {(!online || since) && (
        <p class="offline">
          <Icon name="offline" />
          <span>
            {text(online ? "unreachable" : "offline")}{" "}
            {since && text.with("offline.since", { when: <RelativeTime at={since.toISOString()} /> })}
          </span>
        </p>
      )}
    </div>
  );
}
