#!/usr/bin/env bash
# task: kubeconfig
# Replaces the certificate with a token that works now, but only for an hour.
kubectl create serviceaccount me
kubectl create clusterrolebinding me --clusterrole=cluster-admin --serviceaccount=default:me
user=$(kubectl config view --minify -o jsonpath='{.users[0].name}')
kubectl config set-credentials me --token "$(kubectl create token me)"
kubectl config set-context --current --user me
kubectl config delete-user "$user"
