import "../chunks/draft";
import { useRef, useState } from "preact/hooks";
import { api } from "../../api/client";
import type { Problem } from "../../api/problem";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { useIdempotencyKey } from "../../api/use-idempotency-key";
import { Button } from "../../components/form/button";
import { FoldedFields } from "../../components/form/folded-fields";
import { Form } from "../../components/form/form";
import { ignoreEnter } from "../../components/form/ignore-enter";
import { lazy } from "../../components/loading/lazy";
import { Dialog } from "../../components/overlay/dialog";
import { toast } from "../../components/overlay/toast";
import { SpaceFilesProvider } from "../../files/space-files-provider";
import { messages } from "../../i18n/messages";
import { formatRolesFrom } from "../../rules/role-names";
import type { Role } from "../../rules/roles";
import { isAtLeast } from "../../rules/roles";
import { navigate } from "../../shell/router";
import { tabStorage } from "../../storage";
import { copyValues } from "./draft/copy-values";
import { DiscardButton } from "./draft/discard-button";
import { DraftSession } from "./draft/draft-session";
import { draftValuesOf, emptyValues, ownRulesOf, validateDraft } from "./draft/draft-values";
import { useDraftValues } from "./draft/use-draft-values";
import { effectiveRules, hasOptions, type Rules } from "./draft-rules";
import { MoreFields } from "./more-fields";
import { DraftNotice } from "./publish/draft-notice";
import { proposeRules, revealsBallots } from "./publish/electorate-rules";
import { describePublishError, hasTooFewTrustees, publishBlocker } from "./publish/publish-blockers";
import { PublishFacts } from "./publish/publish-facts";
import { withdrawOriginal } from "./publish/withdraw-original";
import { TextFields } from "./text-fields";
import { saveDuration } from "./time/duration";
import { EndFields } from "./time/end-fields";
import { rethrowTranslated, throwIfInvalid } from "./validation";
import { KindFields } from "./vote/kind-fields";
import { systemOf } from "./vote/vote-values";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

const ActionList = lazy(() => import("./actions/action-list"), ["actions"], null, "at-once");
const NewActionForm = lazy(() => import("./actions/new-action-form"), ["actions"], null, "at-once");

const MAX_ACTIONS = 10;

interface Props {
  space: Schemas["Space"];
  member: Schemas["OwnSpace"] | null;
  settings: Schemas["SpaceSettings"];
  /** The draft, if it is on the server. */
  saved?: { data: Schemas["Proposal"]; etag: string | null };
  /** The proposal that a new draft copies. */
  source?: Schemas["Proposal"] | null;
  /** The id of the proposal that is withdrawn when this one is published. */
  corrects: string | null;
}

/** The form that writes, saves and publishes a proposal. */
export default function DraftForm({ space, member, settings, saved, source, corrects }: Props) {
  const keyOf = useIdempotencyKey();
  const [session] = useState(() => new DraftSession(space.id, saved ?? null, keyOf));
  const [initial] = useState(() =>
    saved
      ? draftValuesOf(saved.data, settings)
      : source
        ? copyValues(source, settings, space, !!corrects)
        : emptyValues(settings),
  );
  const storageKey = corrects ? `correct/${corrects}` : `new/${source?.id ?? space.id}`;
  const { values, change, save, forget, undo } = useDraftValues(session, storageKey, initial, settings);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [isAdding, setAdding] = useState(false);
  const savesOnly = useRef(false);

  const inSpace = { path: { idOrSlug: space.id } };
  const loadedSize = useGet(member && "/api/v1/spaces/{idOrSlug}/electorate", inSpace).data;
  const [recounted, setRecounted] = useState<typeof loadedSize>(null);
  const size = recounted ?? loadedSize;
  const startsLater = values.start !== "";
  const token = settings.token as Rules["token"];
  const chosenRules = { ...effectiveRules(ownRulesOf(values, settings), settings), ...(token && { token }) };
  const { rules: proposed, voters } = proposeRules(chosenRules, size, startsLater);
  const rules = { ...chosenRules, ...proposed };
  const trustees = useGet(member && rules.secret ? "/api/v1/spaces/{spaceId}/trustees" : null, {
    path: { spaceId: space.id },
  }).data;
  const lacksTrustees = !!rules.secret && trustees !== null && hasTooFewTrustees(trustees);
  const actionsRole = (settings.proposing.actionsRole ?? "OWNER") as Role;
  const mayAddActions = isAtLeast(member?.role, actionsRole);
  const actionsBlocker =
    values.actions.length > 0 && !mayAddActions ? text("actions.not", { roles: formatRolesFrom(actionsRole) }) : null;
  const blocker = member ? (publishBlocker(member, settings, []) ?? actionsBlocker) : text("not.any-more");
  const canPublish = blocker === null && !lacksTrustees;

  const store = async (moreRules = {}) => {
    const { id } = await save(moreRules).catch(rethrowTranslated);
    // Update the URL, so that a reload opens the draft instead of an empty form.
    history.replaceState(history.state, "", `/write/${id}${corrects ? `?correct=${corrects}` : ""}`);
    return id;
  };
  const clearLocalDraft = () => {
    forget();
    saveDuration(session.proposal?.id ?? "", null);
  };
  const publish = async () => {
    // People may have been invited since the form was opened.
    const currentSize = (await api.get("/api/v1/spaces/{idOrSlug}/electorate", inSpace)).data;
    const currentRules = proposeRules(chosenRules, currentSize, startsLater).rules;
    setRecounted(currentSize);
    if (size && JSON.stringify(currentRules) !== JSON.stringify(proposed)) {
      return setRefusal(text("voters.changed"));
    }
    const id = await store(Object.fromEntries(Object.entries(currentRules).filter(([, rule]) => rule)));
    if (corrects && !(await withdrawOriginal(corrects, id))) {
      return setRefusal(text("correct.late"));
    }
    await session.publish();
    clearLocalDraft();
    toast(text("published"));
    tabStorage.setItem(`published/${id}`, `${proposeRules(chosenRules, currentSize, startsLater).voters}`);
    await navigate(`/p/${id}`, { replace: true });
  };
  const submit = async () => {
    setRefusal(null);
    throwIfInvalid(validateDraft(values, settings));
    session.isPublishing = canPublish && !savesOnly.current;
    try {
      await (session.isPublishing ? publish() : store().then(() => toast(text("saved"))));
    } catch (problem) {
      setRefusal(describePublishError(problem as Problem, space) ?? rethrowTranslated(problem));
    } finally {
      session.isPublishing = false;
    }
  };
  const rememberPressedButton = ({ target }: Event) => {
    savesOnly.current = target instanceof HTMLButtonElement && target.value === "save";
  };

  const fields = { values, settings, change };
  const otherButtons = (
    <>
      {canPublish && !corrects && <Button type="submit" label={text("save")} value="save" />}
      {session.proposal && <DiscardButton onDiscard={() => session.discard().then(clearLocalDraft)} />}
    </>
  );
  return (
    <SpaceFilesProvider space={space}>
      <div class="draft" onKeyDownCapture={ignoreEnter} onClickCapture={rememberPressedButton}>
        <Form action={text(canPublish ? "publish" : "save")} onSubmit={submit} secondaryAction={otherButtons}>
          <KindFields {...fields} />
          <TextFields key={hasOptions(values.system)} {...fields} />
          <EndFields {...fields} />
          {values.actions.length > 0 && (
            <ActionList actions={values.actions} scale={space} onChange={(actions) => change({ actions })} />
          )}
          <div>
            <FoldedFields title={text("more")}>
              <MoreFields {...fields} rules={rules} size={size} voters={voters} scale={space} />
              {mayAddActions && values.actions.length < MAX_ACTIONS && (
                <Button kind="small" label={text("actions.new")} onClick={() => setAdding(true)} />
              )}
            </FoldedFields>
            <PublishFacts
              {...{ space, rules, size, voters, trustees }}
              system={systemOf(values)}
              signatures={settings.signOffs.count}
            />
          </div>
          {corrects && <p>{text("correct.hint")}</p>}
          <DraftNotice
            slug={space.slug}
            refusal={blocker ?? refusal}
            lacksTrustees={lacksTrustees}
            onHideCount={
              rules.secret && token
                ? () => change({ secret: false, rules: { ...values.rules, visibility: "HIDDEN_UNTIL_CLOSE" } })
                : null
            }
            onOneVote={
              revealsBallots(rules, size) ? () => change({ rules: { ...values.rules, oneMemberOneVote: true } }) : null
            }
            onUndo={undo}
          />
        </Form>
      </div>
      {isAdding && (
        <Dialog title={text("actions")} onClose={() => setAdding(false)}>
          <NewActionForm
            spaceId={space.id}
            scale={space}
            onAdd={(action) => {
              change({ actions: [...values.actions, action] });
              setAdding(false);
            }}
          />
        </Dialog>
      )}
    </SpaceFilesProvider>
  );
}
