# Runs the company's PostgreSQL. $1 is its program initdb, $2 an empty folder, and $3 its address.
chown postgres "$2"
cd "$2"
as="setpriv --reuid=postgres --regid=postgres --clear-groups"
$as "$1" -D data -U postgres --auth=trust -E UTF8 --locale=C.UTF-8 --no-sync
echo 'host all all samenet trust' >>data/pg_hba.conf
for each in accounts catalog orders payments shipping; do echo "create database $each"; done | $as "${1%/*}/postgres" --single -F -D data
exec $as "${1%/*}/postgres" -D data -F -k "$2" -c listen_addresses="$3"
