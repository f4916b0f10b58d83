package com.rechain.dao.notification.unsubscribe;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** How many mails a person unsubscribes from. */
@Schema(name = "UnsubscribeScope")
public enum Scope {
    /** Mails about the same kind of news. */
    KIND,
    /** All notification mails. */
    ALL
}
