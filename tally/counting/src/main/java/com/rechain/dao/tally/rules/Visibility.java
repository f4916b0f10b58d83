package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.Coded;

/** When others than the voter can see choices and scores. */
public enum Visibility implements Coded {
    PUBLIC_LIVE,
    HIDDEN_UNTIL_CLOSE
}
