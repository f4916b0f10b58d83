// Replaces a changed item and offers undo. It takes the focus, which the replaced item had.
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { ActionButton } from "../form/action-button";
import { Icon } from "../picture/icon";

interface Props {
  /** The message that describes the change. */
  children: ComponentChildren;
  /** The label of the undo button. */
  undo?: string;
  onUndo?(): Promise<unknown>;
}

export function UndoNotice({ children, undo, onUndo }: Props) {
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => root.current?.focus(), []);
  return (
    <div ref={root} class="notice good" role="status" tabIndex={-1}>
      <Icon name="check" />
      <div>
        <p>{children}</p>
        {undo && onUndo && (
          <div class="row">
            <ActionButton kind="small" onPress={onUndo}>
              {undo}
            </ActionButton>
          </div>
        )}
      </div>
    </div>
  );
}
