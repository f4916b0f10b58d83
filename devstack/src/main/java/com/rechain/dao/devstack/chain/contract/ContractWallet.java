package com.rechain.dao.devstack.chain.contract;

import static com.rechain.dao.devstack.chain.EthereumEncoding.arguments;
import static com.rechain.dao.devstack.chain.EthereumEncoding.bytes;
import static com.rechain.dao.devstack.chain.EthereumEncoding.call;

import com.rechain.dao.devstack.chain.EthereumEncoding;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.Wallet;

/** A contract that accepts the signatures of its one owner, by ERC-1271. */
public final class ContractWallet implements Wallet {

    private static final String ERC_6492_SUFFIX = "6492".repeat(16);

    private final LocalChain chain;
    private final String factory;
    private final String creation;
    private final String address;
    private Signer owner;
    private boolean deployed;

    private ContractWallet(LocalChain chain, Signer owner) {
        this.chain = chain;
        this.owner = owner;
        this.factory = ContractDeployer.deploy(chain, "WalletFactory");
        this.creation = call("create(address)", owner.address());
        this.address = EthereumEncoding.address(chain.call(factory, creation));
    }

    public static ContractWallet deploy(LocalChain chain, Signer owner) {
        ContractWallet wallet = new ContractWallet(chain, owner);
        wallet.create();
        return wallet;
    }

    /** A wallet that has an address and no code yet. It wraps its signatures by ERC-6492. */
    public static ContractWallet undeployed(LocalChain chain, Signer owner) {
        return new ContractWallet(chain, owner);
    }

    /** Deploys the wallet through its factory. */
    public void create() {
        chain.send(ContractDeployer.DEPLOYER, factory, creation);
        deployed = true;
    }

    /** From the next block on, earlier signatures are invalid, and the new owner signs. */
    public void changeOwner(Signer newOwner) {
        chain.send(owner.address(), address, call("changeOwner(address)", newOwner.address()));
        owner = newOwner;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public String sign(byte[] hash) {
        String signature = owner.sign(hash);
        return deployed
                ? signature
                : "0x" + arguments(factory, bytes(creation), bytes(signature)) + ERC_6492_SUFFIX;
    }
}
