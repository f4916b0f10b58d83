package com.rechain.dao.voting.box.electorate.freeze.lease;

/** The queues of electorates. Holders can take minutes, so members do not wait behind them. */
public enum FreezeLane {
    MEMBERS,
    HOLDERS
}
