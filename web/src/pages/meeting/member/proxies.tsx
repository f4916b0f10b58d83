import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { useLazyDialog } from "../../../components/overlay/use-lazy-dialog";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { formatWeight, unitWeight, type WeightScale } from "../../../i18n/weights";
import type { LiveMeeting } from "../core/use-meeting";
import type { Seat } from "./seat";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

/** The proxies that a member holds and has given, in words. They need neither an open vote nor the list of members. */
export function proxySentences({ holds, proxy }: Schemas["MyFloor"], scale: WeightScale): string[] {
  const nameOf = ({ name, weight }: Schemas["ProxyPartner"]) =>
    BigInt(weight) === unitWeight(scale) ? name : `${name} (${formatWeight(weight, scale)})`;
  const held = [true, false].flatMap((isConfirmed) => {
    const names = holds.filter(({ confirmed }) => confirmed === isConfirmed).map(nameOf);
    return names.length === 0
      ? []
      : text(isConfirmed ? "proxy.held" : "proxy.held.waits", { names: formatList(names) });
  });
  return proxy ? [...held, text(proxy.confirmed ? "proxy.given" : "proxy.given.waits", { name: proxy.name })] : held;
}

export function Proxies({ live: { meeting, floor, scale }, seat }: { live: LiveMeeting; seat: Seat }) {
  const [ProxyDialog, open, close] = useLazyDialog(() => import("./proxy-dialog").then((file) => file.ProxyDialog));
  const { form, proxyLimit } = meeting.details;
  // A vote keeps the proxies of its opening.
  const isFrozen = floor?.votes.some(({ phase }) => (form === "POSTAL" ? phase !== "PENDING" : phase === "ACTIVE"));
  const mayGive = !isFrozen && proxyLimit !== 0 && seat.weight !== "0" && seat.holds.length === 0 && !seat.proxy;
  const takeBack = () =>
    api.delete("/api/v1/meetings/{id}/floor/me/proxy", { path: { id: meeting.id } }).then(seat.apply);
  return (
    <div class="stack tight">
      {proxySentences(seat, scale).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {seat.proxy && !isFrozen && (
        <ActionButton kind="small" onPress={takeBack}>
          {text("proxy.end")}
        </ActionButton>
      )}
      {mayGive && (
        <button type="button" class="button small" onClick={open}>
          {text("proxy.give")}
        </button>
      )}
      {ProxyDialog && <ProxyDialog meeting={meeting} seat={seat} onClose={close} />}
    </div>
  );
}
