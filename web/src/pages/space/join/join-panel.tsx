import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { toast } from "../../../components/overlay/toast";
import { messages } from "../../../i18n/messages";
import { askToSignIn } from "../../../shell/sign-in/sign-in-outlet";
import { useStore } from "../../../store";
import type { SpaceContext } from "../space-context";
import { JoinRequestDialog, PendingJoinRequest, readJoinRequestTime } from "./join-request";

const text = messages<typeof import("../../../i18n/space.en.json")>("space");

/** Shown to non-members in a space's header: a button to join or request to join, or a note "by invitation only". */
export function JoinPanel({ space, kind, onChange }: SpaceContext & { onChange(): void }) {
  const [isAsking, setAsking] = useState(false);
  const [requestedAt, setRequestedAt] = useState(() => readJoinRequestTime(space.id));
  const isGuest = useStore(account) === null;
  if (space.closed) {
    return null;
  }
  if (requestedAt && !isGuest) {
    return (
      <PendingJoinRequest
        space={space}
        at={requestedAt}
        onWithdraw={() => setRequestedAt(null)}
        onAgain={() => setAsking(true)}
      />
    );
  }
  if (space.joining === "INVITATION") {
    return <p class="quiet">{text("by-invitation")}</p>;
  }
  const join = async () => {
    try {
      await api.post("/api/v1/spaces/{idOrSlug}/join", { path: { idOrSlug: space.id } });
      toast(text(kind.texts.joined, { space: space.name }));
      onChange();
    } catch (problem) {
      // A person who was removed from an open space must send a join request to return.
      if (problem instanceof Problem && problem.code === "joining-by-request") {
        setAsking(true);
      } else {
        throw problem;
      }
    }
  };
  // Guests sign in first, so that they do not lose their message while registering.
  const ask = async () => setAsking(!isGuest || (await askToSignIn()));
  return (
    <>
      {space.joining === "OPEN" ? (
        <ActionButton kind="primary" onPress={join}>
          {text(kind.texts.join)}
        </ActionButton>
      ) : (
        <Button kind="primary" label={text("ask")} onClick={ask} />
      )}
      {isAsking && (
        <JoinRequestDialog
          space={space}
          onClose={() => {
            setAsking(false);
            setRequestedAt(readJoinRequestTime(space.id));
            onChange();
          }}
        />
      )}
    </>
  );
}
