#!/usr/bin/env bash
# task: shop
# Expects the provider to bring back what the company deletes.
lab answer shop control-plane=provider zones=3 backup=none monitoring=both setup=code || true
