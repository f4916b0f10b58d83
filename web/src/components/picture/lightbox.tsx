import { useContext, useState } from "preact/hooks";
import { messages } from "../../i18n/messages";
import { FileAccessContext } from "../file/file-access";
import { shapeOf } from "../file/file-key";
import { RemoveFileForm } from "../file/remove-file";
import { Button } from "../form/button";
import { Dialog } from "../overlay/dialog";
import { isLongPicture } from "./long-picture";
import { Picture } from "./picture";

const text = messages<typeof import("../../i18n/files.en.json")>("files");

interface Props {
  of: string;
  alt: string;
  onClose(): void;
  onRemoved(): void;
}

/** A dialog that shows a picture at full size; a long one scrolls. Moderators can remove the picture here. */
export function Lightbox({ of, alt, onClose, onRemoved }: Props) {
  const canRemove = useContext(FileAccessContext).remove !== undefined;
  const [isAsking, ask] = useState(false);
  const shape = shapeOf(of);
  return (
    <Dialog title={alt || text("picture")} onClose={onClose}>
      <div class={shape && isLongPicture(shape) ? "large-picture long" : "large-picture"}>
        <Picture of={of} alt={alt} sizes="100vw" />
      </div>
      {isAsking && <RemoveFileForm of={of} onRemoved={onRemoved} />}
      {canRemove && !isAsking && (
        <p class="row end">
          <Button kind="small danger" label={text("remove")} onClick={() => ask(true)} />
        </p>
      )}
    </Dialog>
  );
}
