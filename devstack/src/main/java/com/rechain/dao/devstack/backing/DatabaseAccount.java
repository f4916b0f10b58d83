package com.rechain.dao.devstack.backing;

/** A database account. */
public record DatabaseAccount(String name, String password) {

    @Override
    public String toString() {
        return "DatabaseAccount[" + name + "]";
    }
}
