// Check-in entries that await confirmation. Any officer can discard one; its author cannot confirm it.
import { account } from "../../../api/account/session";
import { api } from "../../../api/client";
import { ActionButton } from "../../../components/form/action-button";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { useSpaceZone } from "../register/use-space-zone";
import { MemberName, type OfficerProps } from "../register/with-register";
import { confirmableBy, type Desk, MAX_TO_CONFIRM } from "./attendance-status";
import { describeDeskRefusal } from "./refusals";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");
const deskText = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");

interface Props extends OfficerProps {
  desk: Desk;
  onChange(desk: Desk): void;
}

type Entry = Omit<Desk["corrections"][number], "heldAt"> & { heldAt: string | null };

const isOwn = ({ enteredBy }: Entry) => enteredBy === account.value?.id;

export function UnconfirmedEntries(props: Props) {
  const { corrections } = props.desk;
  const proxies = confirmableBy(account.value?.id, props.desk).slice(0, MAX_TO_CONFIRM);
  return (
    <>
      <UnconfirmedEntryList
        {...props}
        title={text("proxies.waiting")}
        entries={proxies.map((proxy) => ({ ...proxy, kind: "PROXY", undoes: null }))}
      />
      <UnconfirmedEntryList
        {...props}
        title={text("corrections")}
        hint={text("corrections.hint")}
        entries={[
          ...corrections.filter((one) => !isOwn(one)).slice(0, MAX_TO_CONFIRM),
          ...corrections.filter(isOwn).slice(-MAX_TO_CONFIRM),
        ]}
      />
    </>
  );
}

type ListProps = Props & { title: string; hint?: string; entries: Entry[] };

function UnconfirmedEntryList({ live, register, onChange, title, hint, entries }: ListProps) {
  const { zone } = useSpaceZone(live);
  const ofOthers = entries.filter((one) => !isOwn(one));
  const name = (id: string | null) => id && <MemberName id={id} register={register} />;
  const send = async (body: { numbers: number[]; discard?: boolean }) =>
    onChange(
      (await api.post("/api/v1/meetings/{id}/floor/confirmations", { path: { id: live.meeting.id }, body })).data,
    );
  return entries.length === 0 ? null : (
    <section class="card stack tight">
      <h2>{title}</h2>
      {hint && <p class="quiet">{hint}</p>}
      <ul class="roll">
        {entries.map((entry) => {
          const line = text.with(`line.${entry.kind}`, { name: name(entry.memberId), holder: name(entry.holderId) });
          return (
            <li key={entry.number}>
              <div>
                {entry.undoes ? deskText.with("undo.of", { line }) : line}
                <p class="quiet small">
                  {entry.heldAt && (
                    <>
                      <Time at={entry.heldAt} zone={zone} /> ·{" "}
                    </>
                  )}
                  {text.with("entered-by", { name: name(entry.enteredBy) })}
                </p>
              </div>
              <ActionButton
                kind="small"
                ariaLabel={text("for-person", {
                  action: text("discard"),
                  name: register.nameOf(entry.memberId),
                })}
                onPress={() => send({ numbers: [entry.number], discard: true })}
              >
                {text("discard")}
              </ActionButton>
            </li>
          );
        })}
      </ul>
      {ofOthers.length > 0 && (
        <ActionButton
          kind="primary"
          onPress={() => send({ numbers: ofOthers.map(({ number }) => number) })}
          errorText={(problem) => describeDeskRefusal(problem, "confirm")}
        >
          {text("confirm")}
        </ActionButton>
      )}
    </section>
  );
}
