import { offlineCachedAt } from "../api/client";
import { Icon } from "../components/picture/icon";
import { RelativeTime } from "../components/text/time";
import { messages } from "../i18n/messages";
import { Store, useStore } from "../store";

const text = messages<typeof import("../i18n/common.en.json")>("common");

const isOnline = new Store(navigator.onLine);
addEventListener("online", () => isOnline.set(true));
addEventListener("offline", () => isOnline.set(false));

/** The banner that says that the app is offline, and how old the cached data is. */
export function OfflineNotice() {
  const online = useStore(isOnline);
  const since = useStore(offlineCachedAt);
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
