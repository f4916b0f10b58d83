package com.rechain.dao.notification.mail.unsubscribe;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Which mails a person unsubscribes from. */
@Schema(name = "UnsubscribeScope")
public enum UnsubscribeScope {
    /** Mails about the same kind of news. */
    KIND,
    /** All notification mails. */
    ALL
}
