// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Votes} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Votes.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";

/// A token with delegation, for the demo and tests. Anyone may mint it, and delegate for others.
contract DemoToken is ERC20Votes {
    uint8 private immutable _decimals;

    constructor(string memory name_, string memory symbol_, uint8 decimals_)
        ERC20(name_, symbol_)
        EIP712("Demo", "1")
    {
        _decimals = decimals_;
    }

    function decimals() public view override returns (uint8) {
        return _decimals;
    }

    function delegateFor(address[] calldata holders, address[] calldata delegatees) external {
        for (uint256 i = 0; i < holders.length; i++) {
            _delegate(holders[i], delegatees[i]);
        }
    }

    function mint(address[] calldata holders, uint256[] calldata amounts) external {
        for (uint256 i = 0; i < holders.length; i++) {
            _mint(holders[i], amounts[i]);
        }
    }
}

/// A token without delegation, which can also have holders that no log names.
contract PlainToken is ERC20("Plain Token", "PLAIN") {
    mapping(address => uint256) private _silent;
    uint256 private _silentSupply;

    function mint(address[] calldata holders, uint256[] calldata amounts) external {
        for (uint256 i = 0; i < holders.length; i++) {
            _mint(holders[i], amounts[i]);
        }
    }

    function mintSilently(address holder, uint256 amount) external {
        _silent[holder] += amount;
        _silentSupply += amount;
    }

    function balanceOf(address holder) public view override returns (uint256) {
        return super.balanceOf(holder) + _silent[holder];
    }

    function totalSupply() public view override returns (uint256) {
        return super.totalSupply() + _silentSupply;
    }
}
