import { Button, ButtonLink } from "../../../components/form/button";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

interface Props {
  slug: string;
  /** Why publishing was refused. */
  refusal: string | null;
  lacksTrustees: boolean;
  /** Set for a secret token vote, where public balances can reveal ballots. Switches to a hidden tally instead. */
  onHideCount: (() => void) | null;
  /** Set if unequal weights could reveal secret ballots. Switches to one vote per member. */
  onOneVote: (() => void) | null;
  /** Set if unsaved input was restored. */
  onUndo: (() => void) | null;
}

const button = (label: string, onClick: () => void) => <Button kind="small" label={label} onClick={onClick} />;

/** Says that different weights can give secret ballots away, and offers the remedy. */
export function WeightsWarning({ onOneVote }: { onOneVote(): void }) {
  return (
    <Notice tone="danger" remedy={button(text("voters.one-vote"), onOneVote)}>
      {text("secret.weights")}
    </Notice>
  );
}

/** The most urgent notice about a draft, with its remedy. */
export function DraftNotice({ slug, refusal, lacksTrustees, onHideCount, onOneVote, onUndo }: Props) {
  if (lacksTrustees) {
    const link = <ButtonLink kind="small" label={text("not.trustees.name")} href={`/s/${slug}/settings/trustees`} />;
    return (
      <Notice tone="danger" remedy={link}>
        {text("not.trustees")}
      </Notice>
    );
  }
  if (refusal) {
    return (
      <Notice tone="danger">
        <p role="alert">{refusal}</p>
      </Notice>
    );
  }
  if (onHideCount) {
    return (
      <Notice tone="danger" remedy={button(text("secret.hide-count"), onHideCount)}>
        {text("secret.holders")}
      </Notice>
    );
  }
  if (onOneVote) {
    return <WeightsWarning onOneVote={onOneVote} />;
  }
  return (
    onUndo && (
      <Notice icon="clock" remedy={button(text("restored.undo"), onUndo)}>
        {text("restored")}
      </Notice>
    )
  );
}
